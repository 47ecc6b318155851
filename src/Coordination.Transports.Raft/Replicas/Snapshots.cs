using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Tracks the last applied entry, and takes a snapshot whenever the log has grown enough. It belongs to the applier's
/// thread.
/// </summary>
internal sealed class Snapshots(
    CoordinationEnsemble ensemble,
    SnapshotFiles files,
    ReplicaParts parts,
    RestoredTree restored,
    SnapshotPolicy policy,
    Random random)
{
    // At the start, clients wait until the log and the first entry of the leader's term are applied. A snapshot would
    // slow that down. So it is taken at the next entry, unless the log is longer than it gets under full load.
    private const int PatienceAtStart = 4 * PatienceWhileTaking;

    // Under full load the next snapshot is due while one is still being written. The writing keeps its pace until the
    // log has grown by this multiple of the limit. Then it goes on at full speed, as the log must not grow further.
    // With 2, a start after a kill at that load is quicker, but snapshots cost more than a tenth of the writes.
    private const int PatienceWhileTaking = 4;

    // The pace also ends when the tree has gained this multiple of the limit in znodes. That is a tenth of a large tree
    // of small znodes, and a tree seldom grows so fast. A start reads a znode from a snapshot faster than from the log.
    // Filling 1,000,000 znodes takes about 7 % longer this way, and a start after it 0.2 s less.
    private const double GrowthWhileTaking = 0.2;

    // A start that finds this multiple of the limit writes its first snapshot at full speed.
    private const int OverdueAtStart = 2;

    private readonly long _restoredIndex = restored.Stored.Index;
    private readonly long _endOfStart = restored.LogEnd + 1;
    private readonly LogTrimming _trimming = new(policy.BytesPerTrim);
    private readonly BaseKeeper _bases = restored.Bases;
    private Membership _members = restored.Header.Members;
    private SnapshotPolicy _limits = policy.For(restored.Stored.ZnodeCount, restored.Stored.ContentBytes);
    private long _entries = restored.Header.Position.Index - restored.Stored.Index;
    private long _bytes = restored.ReplayedBytes;
    private double _share = Draw(random);

    /// <summary>The last applied entry.</summary>
    public LogPosition Applied { get; private set; } = restored.Header.Position;

    /// <summary>The members at this entry.</summary>
    public Membership Members => _members;

    private long EstimatedBytes => SnapshotPolicy.SizeOf(ensemble.ZnodeCount, ensemble.ContentBytes);

    // Of the log since the last attempt, as a multiple of the limit.
    private double Growth => Math.Max((double)_entries / _limits.Entries, (double)_bytes / _limits.Bytes);

    /// <summary>Notes that the ensemble has applied these entries.</summary>
    public void OnApplied(ReadOnlySpan<Entry> entries)
    {
        foreach (ref readonly Entry entry in entries)
        {
            _entries++;
            _bytes += entry.Payload.Length;
            if (entry.Kind == EntryKind.Members
                && MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members))
                _members = members;
        }

        Applied = entries[^1].Position;
        parts.Receiver.ForgetCheckedUpTo(Applied.Index);
        if (_trimming.OnApplied(entries) is { } index)
            TrimLog(index);
        if (_bases.IsKeeping)
            _bases.DropIfPassed(ensemble.OutlivedBytes);
        TakeIfDue();
    }

    /// <summary>Takes a snapshot if the log has grown enough, perhaps while the last one was written.</summary>
    public void TakeIfDue()
    {
        if (parts.Taker is { IsTaking: true, IsHurried: false } && IsOutrun())
            parts.Taker.Hurry();
        double share = Applied.Index <= _endOfStart ? PatienceAtStart * _share : _share;
        if (!HasGrownBy(share) && !IsDueInLull() && !HasShrunk())
            return;
        if (IsOverdueSinceStart())
            TakeAtOnce();
        else
            Take();
    }

    /// <summary>Takes a snapshot at full speed, for example for another member or on a nearly full disk.</summary>
    public void TakeAtOnce()
    {
        Take();
        parts.Taker.Hurry();
    }

    /// <summary>Returns a checked snapshot that came from the leader.</summary>
    public RestoredTree Load(LogPosition position) =>
        parts.Receiver.TakeChecked(position) ?? RestoredTree.Load(files, position);

    /// <summary>Notes that the ensemble continues from a snapshot.</summary>
    public void OnInstalled(SnapshotHeader header)
    {
        (Applied, _members) = (header.Position, header.Members);
        (_entries, _bytes) = (0, 0);
        _bases.Drop();
        parts.Taker.OnInstalled();
        MeasureTree();
    }

    // If no snapshot can be written, only these entries let a member catch up. The majority may need that member.
    private void TrimLog(long index)
    {
        long bytes = EstimatedBytes;
        if (!parts.Taker.LacksDisk && files.FreeBytes >= bytes)
            parts.Core.Post(new CoreMessage(new RaftInput.SnapshotReady(index, bytes)));
        else
            parts.Taker.Hurry(); // Only a snapshot frees the memory now, and its own file may have taken the room.
    }

    private void MeasureTree() => _limits = policy.For(ensemble.ZnodeCount, ensemble.ContentBytes);

    private bool HasGrownBy(double share) => Growth >= share;

    // Otherwise each start would load the large tree, until a log as long as half of it had come together.
    private bool HasShrunk() => _limits.TreeBytes > policy.Bytes && Applied.Index >= _endOfStart
        && (2 * EstimatedBytes) + policy.Bytes < _limits.TreeBytes;

    private bool IsOutrun() =>
        HasGrownBy(PatienceWhileTaking) || ensemble.ZnodeCount - _limits.Znodes >= _limits.Entries * GrowthWhileTaking;

    // The log has grown while an earlier process kept the pace. If each process began that pace anew, a replica that is
    // killed again and again would finish no snapshot, and each start would need more time and memory.
    private bool IsOverdueSinceStart() => Applied.Index - _entries == _restoredIndex && HasGrownBy(OverdueAtStart);

    // Not after a missed snapshot: each attempt fills the disk for a moment.
    private bool IsDueInLull() => parts.IsInLongLull && !parts.Taker.HasMissed
        && Applied.Index >= _endOfStart && _entries >= _limits.EntriesInLull;

    /// <summary>Takes a snapshot of the present state, unless there is no state yet or one is being written.</summary>
    private void Take()
    {
        if (parts.Taker.IsTaking || Applied.Index == 0)
            return;
        double growth = Math.Min(1, Growth / _share);
        MeasureTree();
        (_entries, _bytes, _share) = (0, 0, Draw(random));
        LogPosition end = PlantedBugs.IsOn(PlantedBugs.SnapshotSaysLess)
            ? Applied with { Index = Applied.Index - 1 } : Applied;
        SnapshotHeader header = FeatureLevels.HeaderFor(end, _members, files.Cluster);
        bool mayLink = FeatureLevels.LevelOf(_members) >= FeatureLevels.LinkedSnapshots;
        long? mostChangedBytes = mayLink ? policy.MostChangedBytes(EstimatedBytes) : null;
        if (mostChangedBytes is { } bytes)
            _bases.KeepUntil(ensemble.OutlivedBytes + bytes);
        else
            _bases.Drop();
        parts.Taker.Take(new DueSnapshot(header, ensemble.Capture(), EstimatedBytes, growth, mostChangedBytes));
    }

    private static double Draw(Random random) => 0.75 + random.NextDouble() / 2;
}
