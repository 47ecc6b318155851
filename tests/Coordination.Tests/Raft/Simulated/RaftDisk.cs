using Coordination.Raft;
using Coordination.Raft.Internal;
using Coordination.Raft.Members;

namespace Coordination.Tests.Raft.Simulated;

/// <summary>What a replica has that survives a crash.</summary>
internal sealed class RaftDisk
{
    private List<Entry> _entries = [];
    private List<RaftSnapshot> _snapshots = [];

    public HardState HardState { get; private set; }

    public LogPosition LogStart { get; private set; }

    /// <summary>The newest snapshot, its own or one that a leader has sent.</summary>
    public RaftSnapshot Snapshot { get; private set; } = new(default, null, 0);

    public long LastIndex => LogStart.Index + _entries.Count;

    /// <summary>The disk of a founder, or, with entry 1 left out, of a member that joins later.</summary>
    public static RaftDisk New(Membership members, bool isFounder)
    {
        var disk = new RaftDisk { Snapshot = new RaftSnapshot(default, isFounder ? null : members, 0) };
        if (!isFounder)
            return disk;
        disk.HardState = new HardState(1, 0, 1);
        disk._entries.Add(new Entry(1, 1, EntryKind.Members, MembershipCodec.Encode(members)));
        return disk;
    }

    public RestoredState Read() =>
        new(HardState, Snapshot.Position, Snapshot.Members, LogStart, _entries.ToArray());

    /// <summary>
    /// One that the core wants to be installed. There may be a newer one, which came from a leader that was none any
    /// more.
    /// </summary>
    public RaftSnapshot SnapshotAt(LogPosition position) =>
        _snapshots.Last(snapshot => snapshot.Position == position);

    public bool Has(LogPosition position) =>
        position.Index <= Snapshot.Position.Index || HasInLog(position);

    public void Write(RaftOutput.Append append)
    {
        HardState = append.HardState ?? HardState;
        if (append.Snapshot is { } snapshot)
        {
            LogStart = snapshot;
            _entries.Clear();
        }

        Assert.True(
            append.TruncateFrom == 0 || append.TruncateFrom > LogStart.Index,
            "A write truncates an entry that a snapshot has.");
        while (append.TruncateFrom > 0 && LastIndex >= append.TruncateFrom)
            _entries.RemoveAt(_entries.Count - 1);
        foreach (Entry entry in append.Entries.Span)
        {
            Assert.Equal(LastIndex + 1, entry.Index);
            _entries.Add(entry);
        }

        Assert.True(HardState.Commit <= LastIndex, "The commit index on the disk is above its log.");
    }

    /// <summary>Keeps a snapshot, and as many entries behind it.</summary>
    public void Save(RaftSnapshot snapshot, int keptEntries)
    {
        _snapshots.Add(snapshot);
        if (snapshot.Position.Index <= Snapshot.Position.Index)
            return;
        Snapshot = snapshot;
        int dropped = (int)(Math.Min(snapshot.Position.Index, LastIndex) - keptEntries - LogStart.Index);
        if (dropped <= 0 || !HasInLog(snapshot.Position))
            return;
        LogStart = _entries[dropped - 1].Position;
        _entries.RemoveRange(0, dropped);
    }

    public void AddTo(ref StateHash hash)
    {
        hash.Add((HardState.Term << 8) | HardState.Vote);
        hash.Add(HardState.Commit);
        hash.Add(Snapshot.Position.Index);
        hash.Add(LogStart.Index);
        foreach (Entry entry in _entries)
            hash.Add((entry.Term << 8) | (byte)entry.Kind);
    }

    public RaftDisk Clone()
    {
        var clone = (RaftDisk)MemberwiseClone();
        clone._entries = [.. _entries];
        clone._snapshots = [.. _snapshots];
        return clone;
    }

    private bool HasInLog(LogPosition position) =>
        position.Index > LogStart.Index && position.Index <= LastIndex
        && _entries[(int)(position.Index - LogStart.Index - 1)].Term == position.Term;
}
