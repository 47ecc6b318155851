using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Internal;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Applies entries to a restored tree that no ensemble has yet. So nobody gets answers or events.</summary>
/// <remarks>One batch is applied while the caller reads and decodes the next one. That is half of the work.</remarks>
/// <param name="restored">The tree.</param>
/// <param name="background">The scheduler that applies; null to do all on one thread.</param>
internal sealed class TreeReplay(RestoredTree restored, IWorkScheduler? background) : IDisposable
{
    private readonly ClusterOrigin _origin = restored.Origin;
    private readonly List<Membership> _earlierMembers = [];
    private ReplayBatch _filling = new();
    private Ahead<ReplayBatch>? _applying;
    private SnapshotHeader _header = restored.Header;
    private long _timeMs = restored.Tree.LastTimeMs;
    private long _bytes;

    /// <summary>Takes the next entries. It keeps no reference to them or to their payloads.</summary>
    /// <exception cref="StorageException">A later version wrote an entry.</exception>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // The runtime counts calls, and each has many entries.
    public void Add(ReadOnlySpan<Entry> entries)
    {
        foreach (ref readonly Entry entry in entries)
            Add(entry);
        if (!entries.IsEmpty)
            _header = _header with { Position = entries[^1].Position };
    }

    /// <summary>Returns the tree after the entries so far.</summary>
    public RestoredTree Finish()
    {
        _ = _applying?.Result;
        _filling.ApplyTo(restored.Tree);
        return restored with { Header = _header, ReplayedBytes = _bytes, EarlierMembers = _earlierMembers };
    }

    /// <summary>Waits for the other thread. It would keep the tree of a replay that has failed in memory.</summary>
    public void Dispose() => _applying?.TryGet(out _);

    [MethodImpl(MethodImplOptions.NoInlining)] // On its own, it is optimized with a profile of its calls.
    private void Add(in Entry entry)
    {
        _bytes += entry.Payload.Length;
        if (entry.Kind == EntryKind.Members)
            Follow(entry);
        else if (entry.Kind == EntryKind.Digest)
            StateDigests.RequireKnown(entry);
        else if (entry.Kind == EntryKind.Command && !PlantedBugs.IsOn(PlantedBugs.ReplaysNothing))
            _filling.Add(entry, _origin, ref _timeMs);
        if (_filling.IsFull)
            HandOn();
    }

    private void HandOn()
    {
        ReplayBatch full = _filling;
        _filling = _applying?.Result ?? new ReplayBatch();
        _applying = new Ahead<ReplayBatch>(background, () => full.ApplyTo(restored.Tree));
    }

    private void Follow(in Entry entry)
    {
        if (!MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members))
            throw new StorageException(StorageFault.TooNew, $"Entry {entry.Index} has members of a later version.");
        _earlierMembers.Add(_header.Members);
        _header = _header with { Members = members };
    }
}
