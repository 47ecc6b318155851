using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Decodes the entries of the log that are commands.</summary>
internal static class CommandEntry
{
    /// <summary>Returns the command without its zxid. Its time is that of the replica that has proposed it.</summary>
    /// <exception cref="StorageException">A later version wrote the entry.</exception>
    public static Command Read(in Entry entry, CallerCodec callers, out EntryOrigin origin)
    {
        string? fault = "its origin is of an unknown version";
        return EntryOrigin.TryRead(entry.Payload.Span, out origin)
            && CommandCodec.TryRead(entry.Payload[EntryOrigin.Length..], out Command command, out fault, callers)
            ? command
            : throw new StorageException(StorageFault.TooNew, $"Entry {entry.Index} cannot be applied: {fault}.");
    }
}
