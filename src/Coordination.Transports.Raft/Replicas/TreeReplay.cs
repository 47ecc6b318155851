using System.Runtime.CompilerServices;
using Coordination.Ensemble;
using Coordination.Ensemble.Requests;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Applies entries to a restored tree that no ensemble has yet. So nobody gets answers or events.</summary>
/// <param name="restored">The tree.</param>
internal sealed class TreeReplay(RestoredTree restored)
{
    // The tree looks ahead for this many commands together.
    private const int MostAtOnce = 64;

    private readonly CallerCodec _callers = new();
    private readonly LoggedCommand[] _commands = new LoggedCommand[MostAtOnce];
    private readonly List<Change> _changes = [];
    private readonly List<Membership> _earlierMembers = [];
    private SnapshotHeader _header = restored.Header;
    private long _timeMs = restored.Tree.LastTimeMs;
    private long _bytes;

    /// <summary>The tree after the entries so far.</summary>
    public RestoredTree Result =>
        restored with { Header = _header, ReplayedBytes = _bytes, EarlierMembers = _earlierMembers };

    /// <summary>Applies the next entries. The tree keeps no reference to their payloads.</summary>
    /// <exception cref="StorageException">A later version wrote an entry.</exception>
    public void Apply(ReadOnlySpan<Entry> entries)
    {
        for (int at = 0; at < entries.Length; at += MostAtOnce)
            Apply(Decode(entries.Slice(at, Math.Min(MostAtOnce, entries.Length - at))));
        if (!entries.IsEmpty)
            _header = _header with { Position = entries[^1].Position };
    }

    // Optimized immediately: the runtime would do so only after 64,000 entries.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private ReadOnlySpan<LoggedCommand> Decode(ReadOnlySpan<Entry> entries)
    {
        int count = 0;
        foreach (ref readonly Entry entry in entries)
        {
            _bytes += entry.Payload.Length;
            if (entry.Kind == EntryKind.Members)
                Follow(entry);
            else if (entry.Kind == EntryKind.Digest)
                StateDigests.RequireKnown(entry);
            if (entry.Kind != EntryKind.Command || PlantedBugs.IsOn(PlantedBugs.ReplaysNothing))
                continue;
            Command command = CommandEntry.Read(entry, _callers, out _);
            _commands[count++] = new(CommandEntry.Stamp(command, entry.Index, restored.Origin, ref _timeMs), null);
        }

        return _commands.AsSpan(0, count);
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)] // As above.
    private void Apply(ReadOnlySpan<LoggedCommand> commands)
    {
        ComingRequests.Tell(restored.Tree, commands);
        foreach (ref readonly LoggedCommand logged in commands)
            restored.Tree.Apply(logged.Command, _changes);
        _changes.Clear();
    }

    private void Follow(in Entry entry)
    {
        if (!MembershipCodec.TryDecode(entry.Payload.Span, out Membership? members))
            throw new StorageException(StorageFault.TooNew, $"Entry {entry.Index} has members of a later version.");
        _earlierMembers.Add(_header.Members);
        _header = _header with { Members = members };
    }
}
