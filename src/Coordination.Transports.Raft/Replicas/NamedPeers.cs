using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Compares the members in the options with those in the log. Those in the log count. The options only help to find the
/// other replicas.
/// </summary>
internal static class NamedPeers
{
    /// <summary>
    /// The founders of a new cluster. With discovery they are the first numbers, without addresses: no answer of the
    /// application chooses a founder, so different answers cannot found different clusters. Each member
    /// reports its address afterwards, like one that has moved.
    /// </summary>
    public static IReadOnlyList<RaftPeer> Founders(RaftReplicaOptions options) => options.FindPeers is null
        ? options.Peers
        : [.. Enumerable.Range(1, options.FounderCount).Select(id => new RaftPeer((byte)id, ""))];

    /// <summary>
    /// Returns both lists if they differ, else null. Throws if the directory of a cluster is opened without peers.
    /// Throws for other fixed peers too, if the replica is one of the members.
    /// </summary>
    public static (string Named, string Members)? Compare(
        RaftReplicaOptions options, DataDirectory directory, Membership members)
    {
        if (options.FindPeers is not null)
            return null; // They name only this replica.
        bool isAlone = options.Peers.Count == 0;
        byte[] named = isAlone ? [options.Replica] : [.. options.Peers.Select(peer => peer.Id).Order()];
        byte[] known = [.. members.Members.ToArray().Select(member => member.Id)];
        if (named.AsSpan().SequenceEqual(known))
            return null;
        string others = string.Join(", ", known);

        // A new member that is still catching up knows only the members from before its time.
        bool isMember = members.Has(options.Replica, directory.Identity.Incarnation);
        if (!isAlone && !(options.FixedPeers && isMember))
            return (string.Join(", ", named), others);
        string wrong = isAlone ? "no Peers" : $"the replicas {string.Join(", ", named)}";
        throw new StorageException(StorageFault.Foreign,
            $"{directory.Storage.Locate("")} belongs to a cluster of the replicas {others}, and the options name "
            + $"{wrong}.");
    }
}
