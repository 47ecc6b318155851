using Coordination.Raft.Internal;
using Coordination.Raft.Members;
using Coordination.Raft.Replication;

namespace Coordination.Raft.Roles;

/// <summary>The additional state of a leader, from its election to its end.</summary>
/// <param name="firstIndex">The index of the entry that begins its term.</param>
internal sealed class LeaderState(long firstIndex)
{
    private PeerProgress[] _peers = [];
    private List<ReadOnlyMemory<Proposal>> _held = [];

    /// <summary>
    /// The index of the first entry of this term. Until it is committed, the leader may not know all committed entries
    /// of earlier terms. Before that, it answers no read and changes no member.
    /// </summary>
    public long FirstIndex { get; } = firstIndex;

    /// <summary>The other members, sorted by number.</summary>
    public ReadOnlySpan<PeerProgress> Peers => _peers;

    /// <summary>The payload of uncommitted entries, in bytes.</summary>
    public long UncommittedBytes { get; set; }

    public int TicksSinceHeartbeat { get; set; }

    /// <summary>
    /// The last index of the log when this member's disk last finished a write. The write that followed at once has the
    /// entries up to here.
    /// </summary>
    public long IndexOfDisk { get; set; } = firstIndex;

    /// <summary>
    /// The number of ticks since the other members stored all entries that this member's disk is still writing.
    /// </summary>
    public int TicksOfDisk { get; set; }

    /// <summary>The index of the last probe of <see cref="HangingDisk"/>.</summary>
    public long IndexOfProbe { get; set; }

    /// <summary>The number of ticks for which the leader waits for its disk after the probe is committed.</summary>
    public int TicksOfGrace { get; set; }

    /// <summary>The member that is to take over; 0 for none.</summary>
    public byte Successor { get; set; }

    /// <summary>Whether the successor was asked to take over. From then on another member may lead.</summary>
    public bool IsSuccessorAsked { get; set; }

    public int TicksOfTransfer { get; set; }

    /// <summary>See <see cref="HeldProposals"/>.</summary>
    public List<ReadOnlyMemory<Proposal>> Held => _held;

    /// <summary>The number of proposals in <see cref="Held"/>.</summary>
    public int HeldCount { get; set; }

    /// <summary>Adopts new members. The knowledge about remaining ones is kept.</summary>
    public void Follow(Membership members, byte self, long next)
    {
        var peers = new List<PeerProgress>(members.Members.Length);
        foreach (Member member in members.Members)
        {
            if (member.Id != self)
                peers.Add(Find(member.Id) ?? new PeerProgress(member.Id, next));
        }

        _peers = peers.ToArray();
    }

    public PeerProgress? Find(byte id)
    {
        foreach (PeerProgress peer in _peers)
        {
            if (peer.Id == id)
                return peer;
        }

        return null;
    }

    public LeaderState Clone()
    {
        var clone = (LeaderState)MemberwiseClone();
        clone._peers = Array.ConvertAll(_peers, static peer => peer.Clone());
        clone._held = [.. _held];
        return clone;
    }

    public void AddTo(ref StateHash hash)
    {
        hash.Add(FirstIndex);
        hash.Add(UncommittedBytes);
        hash.Add((Successor << 1) | (IsSuccessorAsked ? 1 : 0));
        hash.Add(_held.Count);
        foreach (PeerProgress peer in _peers)
            peer.AddTo(ref hash);
    }

    public void AddTimeTo(ref StateHash hash)
    {
        hash.Add(TicksSinceHeartbeat);
        hash.Add(IndexOfDisk);
        hash.Add(TicksOfDisk);
        hash.Add(IndexOfProbe);
        hash.Add(TicksOfGrace);
        hash.Add(TicksOfTransfer);
    }
}
