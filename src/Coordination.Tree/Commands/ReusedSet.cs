using System.Buffers;
using System.Text;
using Coordination.Requests;

namespace Coordination.Tree.Commands;

/// <summary>
/// A <see cref="SetDataRequest"/> from a log, for a tree that no client uses yet. It reports no change, and it has an
/// answer only if its session keeps one. The object is used again, so such a set allocates nothing.
/// </summary>
/// <remarks>Sets are the fastest writes, so they make the longest logs: a start may find 4,000,000 of them.</remarks>
internal sealed class ReusedSet : IRequest
{
    private char[] _path = [];
    private int _pathLength;

    public OpCode OpCode => OpCode.SetData;

    public ReadOnlySpan<char> Path => _path.AsSpan(0, _pathLength);

    /// <inheritdoc cref="SetDataRequest.Data" />
    public ReadOnlyMemory<byte> Data { get; set; }

    /// <inheritdoc cref="SetDataRequest.Version" />
    public int Version { get; set; }

    /// <summary>Sets the path. Returns false unless it is valid and in ASCII.</summary>
    public bool TrySetPath(ReadOnlySpan<byte> path)
    {
        if (_path.Length < path.Length)
            _path = new char[path.Length];
        return Ascii.ToUtf16(path, _path, out _pathLength) == OperationStatus.Done
            && ZPathRules.FindFault(Path) is null;
    }
}
