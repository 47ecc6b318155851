using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Decodes the entries of the log that are commands, and gives them their zxids and times.</summary>
internal static class CommandEntry
{
    /// <summary>Returns the command without its zxid. Its time is that of the leader that has taken it.</summary>
    /// <remarks>The callers and the set are those of <see cref="CommandCodec.TryRead"/>.</remarks>
    /// <exception cref="StorageException">A later version wrote the entry.</exception>
    public static Command Read(in Entry entry, CallerCodec callers, ReusedSet? set = null)
    {
        string? fault = "its origin is of an unknown version";
        return EntryOrigin.TryRead(entry.Payload.Span, out _)
            && CommandCodec.TryRead(entry.Payload[EntryOrigin.Length..], out Command command, out fault, callers, set)
            ? command
            : throw new StorageException(StorageFault.TooNew, $"Entry {entry.Index} cannot be applied: {fault}.");
    }

    /// <summary>
    /// Sets the time of forwarded commands to the leader's time. The same clock decides when a time to live is over.
    /// This changes the payloads in place. That is safe, because only the receiver has them so far.
    /// </summary>
    public static void SetTime(ReadOnlySpan<Proposal> commands, long timeMs)
    {
        foreach (Proposal command in commands)
            SetTime(MemoryMarshal.AsMemory(command.Payload).Span, timeMs);
    }

    /// <summary>Sets the time in a payload. A payload of another version stays as it is.</summary>
    public static void SetTime(Span<byte> payload, long timeMs)
    {
        if (EntryOrigin.TryRead(payload, out _))
            CommandCodec.SetTime(payload[EntryOrigin.Length..], timeMs);
    }

    /// <summary>
    /// Returns a command as the tree gets it. Its zxid follows from its index. The clocks of replicas differ, but the
    /// time of the tree never goes back.
    /// </summary>
    /// <param name="command">The result of <see cref="Read"/>.</param>
    /// <param name="index">The index of its entry.</param>
    /// <param name="cluster">The origin of the cluster.</param>
    /// <param name="timeMs">The time of the command before it. It becomes the time of this one.</param>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static Command Stamp(in Command command, long index, in ClusterOrigin cluster, ref long timeMs)
    {
        timeMs = Math.Max(timeMs, command.TimeMs);
        return command with { Zxid = cluster.ZxidAt(index), TimeMs = timeMs };
    }
}
