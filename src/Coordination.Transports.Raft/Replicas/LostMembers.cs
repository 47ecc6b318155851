using Coordination.Raft;
using Coordination.Raft.Members;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Finds the members that a leader has not heard for a long time. A running member pings its leader at every tick. This
/// class counts ticks, not time, so a pause of the leader is not taken for the silence of a member.
/// </summary>
/// <param name="self">The number of this replica.</param>
internal sealed class LostMembers(byte self)
{
    /// <summary>The silence after which a member is lost. It is longer than a restart of its process.</summary>
    public const int Ticks = 100;

    private readonly (Guid Incarnation, int Ticks)[] _silences = new (Guid, int)[byte.MaxValue + 1];

    public bool Has(Member member) => _silences[member.Id] == (member.Incarnation, Ticks);

    public void OnHeard(byte member) => _silences[member].Ticks = 0;

    /// <summary>Counts a tick. The count begins anew under a new leader, and for a new member.</summary>
    public void Tick(RaftCore core)
    {
        foreach (Member member in core.Members.Members)
        {
            (Guid counted, int ticks) = _silences[member.Id];
            bool goesOn = core.Role == RaftRole.Leader && member.Id != self && counted == member.Incarnation;
            _silences[member.Id] = (member.Incarnation, goesOn ? Math.Min(ticks + 1, Ticks) : 0);
        }
    }
}
