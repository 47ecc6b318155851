using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Decodes the entries of the log that have the members.</summary>
internal static class MembersEntry
{
    /// <exception cref="StorageException">A later version wrote the entry.</exception>
    public static Membership Read(in Entry entry) =>
        MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members)
            ? members
            : throw new StorageException(StorageFault.TooNew, $"Entry {entry.Index} has members in an unknown format.");

    /// <summary>Refuses a later format by name. The core would report it as a bug of its own.</summary>
    /// <exception cref="StorageException">A later version wrote one of the entries.</exception>
    public static void RequireKnown(ReadOnlySpan<Entry> entries)
    {
        foreach (ref readonly Entry entry in entries)
        {
            if (entry.Kind == EntryKind.Members)
                Read(entry);
        }
    }

    /// <summary>The same for the entries that a leader has sent, if an input of the core has any.</summary>
    public static void RequireKnown(RaftInput input)
    {
        if (input is not RaftInput.Receive(var leader, AppendRequest append))
            return;
        LaterVersion.Read($"The log of replica {leader}", () =>
        {
            RequireKnown(append.Entries.Span);
            return true;
        });
    }
}
