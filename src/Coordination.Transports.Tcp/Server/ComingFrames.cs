using Coordination.Ensemble;
using Coordination.Ensemble.Requests;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Transports.Tcp.Server;

/// <summary>Finds the paths in frames that are received and not yet taken, for <see cref="ComingRequests"/>.</summary>
internal static class ComingFrames
{
    /// <summary>The most frames at a time. What was fetched for more would leave the caches before its use.</summary>
    public const int Most = CoordinationEnsemble.LargestBatch;

    /// <summary>Tells the ensemble the paths of the next frames. Returns the number of these frames.</summary>
    public static int Tell(ServingState state, ReadOnlySpan<byte> received, WireDialect dialect)
    {
        Span<Range> paths = stackalloc Range[Most];

        // The ensemble looks ahead for logged sets when it applies them.
        int count = FindPaths(received, dialect, withSets: state.OrdersAtOnce, paths, out int frames);
        ComingRequests.Tell(state, received, paths[..count]);
        return frames;
    }

    /// <summary>
    /// Looks at as many complete frames as there is room for paths, and returns the number of paths. If the first frame
    /// has none, it looks no further: many more of its kind may follow.
    /// </summary>
    public static int FindPaths(
        ReadOnlySpan<byte> received, WireDialect dialect, bool withSets, Span<Range> paths, out int frames)
    {
        // The xid, the operation, the acknowledged xid if there is one, and the length of the path.
        int pathAt = (dialect == WireDialect.Coordination ? 4 : 3) * sizeof(int);
        int count = 0;
        frames = 0;
        for (int at = 0; frames < paths.Length && (count > 0 || frames == 0)
            && FrameScanner.Scan(received[at..], int.MaxValue, out int length) == FrameStatus.Complete; frames++)
        {
            at += FrameScanner.PrefixBytes;
            var reader = new JuteReader(received.Slice(at, length));
            reader.ReadInt32();
            var wireOp = (OpCode)reader.ReadInt32();
            if (dialect == WireDialect.Coordination)
                reader.ReadInt32();
            if (BeginsWithPath(wireOp, withSets) && reader.ReadBuffer(length) is { IsEmpty: false } path)
                paths[count++] = new Range(at + pathAt, at + pathAt + path.Length);
            at += length;
        }

        return count;
    }

    private static bool BeginsWithPath(OpCode wireOp, bool withSets) =>
        wireOp is OpCode.GetData or OpCode.Exists or OpCode.GetChildren or OpCode.GetChildren2
        || (withSets && wireOp is OpCode.SetData);
}
