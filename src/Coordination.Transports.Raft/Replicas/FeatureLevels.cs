using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Lets replicas of two versions work together during an upgrade (RAFT.md §7). Each version has a level, which stands
/// for all commands, messages and snapshots that it understands. Members report their levels. When all have a higher
/// level than the one in force, the leader raises it by an entry of the log. It never falls. Only the core's thread
/// changes this object.
/// </summary>
/// <remarks>
/// To add a command, a message or a format: raise <see cref="Newest"/>, and write it only if <see cref="InForce"/> is
/// that high.
/// </remarks>
/// <param name="self">The number of this replica.</param>
/// <param name="own">The level of this replica: <see cref="Newest"/>, except in tests.</param>
internal sealed class FeatureLevels(byte self, byte own)
{
    /// <summary>The level of every new cluster.</summary>
    public const byte First = 1;

    /// <summary>From this level on, a snapshot names its cluster: format 2 of <see cref="SnapshotHeader"/>.</summary>
    public const byte NamedSnapshots = 2;

    /// <summary>From this level on, a snapshot may have a base: see <see cref="LinkedSnapshotWriter"/>.</summary>
    public const byte LinkedSnapshots = 3;

    /// <summary>The level of this version.</summary>
    public const byte Newest = LinkedSnapshots;

    // Members report to their leader at every tick. One that is silent may come back with an older version.
    private const int TicksOfReport = 10;

    private readonly (byte Level, long Tick)[] _said = new (byte, long)[byte.MaxValue + 1];
    private long _ticks;
    private Membership? _settled;

    public byte Own => own;

    /// <summary>The level in force, which all members understand. Any thread may read it.</summary>
    public byte InForce { get; private set; }

    /// <summary>Returns the exception for a replica that is too old for these members; null if it is not.</summary>
    public static StorageException? Refuse(byte replica, byte own, Membership members) => LevelOf(members) <= own
        ? null
        : new StorageException(StorageFault.TooNew,
            $"Replica {replica} is of an older version than its cluster: it has feature level {own}, and level "
            + $"{LevelOf(members)} is in force. Start it with the version that the other members have.");

    /// <summary>Notes the level that a member has reported.</summary>
    public void OnSaid(byte member, byte level) => _said[member] = (level, _ticks);

    /// <summary>Counts a tick. Only recent reports can raise the level.</summary>
    public void Tick() => _ticks++;

    /// <summary>Forgets the level of a member. It may come back with an older version.</summary>
    public void Forget(byte member) => _said[member] = default;

    /// <summary>Adopts the core's present members and their level.</summary>
    /// <exception cref="StorageException">This replica is too old.</exception>
    public void Follow(RaftCore core)
    {
        if (Refuse(self, own, core.Members) is { } tooOld)
            throw tooOld;
        if (core.SettledMembers == _settled)
            return;
        _settled = core.SettledMembers;
        InForce = LevelOf(_settled);
    }

    /// <summary>Raises the level, if this replica leads and all members have a higher one.</summary>
    public void Raise(RaftCore core)
    {
        Follow(core);
        if (core.Role != RaftRole.Leader || core.Members != core.SettledMembers)
            return;
        byte common = own;
        foreach (Member member in core.Members.Members)
            common = member.Id == self ? common : Math.Min(common, RecentLevelOf(member.Id));
        if (common <= InForce || !ClusterOrigin.TryRead(core.Members.Context.Span, out ClusterOrigin origin))
            return;
        core.Step(new RaftInput.ChangeMembers(0, core.Members.Members.ToArray())
        {
            Context = (origin with { Level = common }).ToBytes(),
        });
    }

    /// <summary>The level that these members have agreed on.</summary>
    public static byte LevelOf(Membership members) =>
        ClusterOrigin.TryRead(members.Context.Span, out ClusterOrigin origin) ? origin.Level : First;

    /// <summary>Creates the header of a snapshot in the newest format that all of its members can read.</summary>
    public static SnapshotHeader HeaderFor(LogPosition position, Membership members, Guid cluster) =>
        new(position, members) { Cluster = LevelOf(members) >= NamedSnapshots ? cluster : default };

    private byte RecentLevelOf(byte member) =>
        _ticks - _said[member].Tick <= TicksOfReport ? _said[member].Level : First;
}
