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
/// <remarks>
/// One thread decodes and applies. With two, moving the commands between processors costs about as much as it saves,
/// and a start needs the other processor for the runtime's compiler.
/// </remarks>
internal sealed class TreeReplay(RestoredTree restored)
{
    /// <summary>The tree looks ahead for this many commands together.</summary>
    public const int MostAtOnce = 64;

    private readonly DecodedCommands _decoded =
        new(restored.Origin, areReplayed: true) { TimeMs = restored.Tree.LastTimeMs };

    private readonly List<Change> _changes = [];
    private readonly List<Membership> _earlierMembers = [.. restored.EarlierMembers];
    private SnapshotHeader _header = restored.Header;
    private long _bytes = restored.ReplayedBytes;

    /// <summary>The tree after the entries so far.</summary>
    public RestoredTree Result =>
        restored with { Header = _header, ReplayedBytes = _bytes, EarlierMembers = _earlierMembers };

    /// <summary>Applies the next entries. The tree keeps no reference to their payloads.</summary>
    /// <exception cref="StorageException">A later version wrote an entry.</exception>
    public void Apply(ReadOnlySpan<Entry> entries)
    {
        for (ReadOnlySpan<Entry> rest = entries; !rest.IsEmpty;)
        {
            int count = DecodingBatch.Count(rest, MostAtOnce);
            Decode(rest[..count]);
            ApplyDecoded();
            rest = rest[count..];
        }

        // The base is the only image of a tree that no ensemble has yet. Without it, sets need no new records.
        if (restored.Bases.DropIfPassed(restored.Tree.Captured.OutlivedBytes))
            restored.Tree.Captured.ForgetImages();
        if (!entries.IsEmpty)
            _header = _header with { Position = entries[^1].Position };
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // The runtime then optimizes it by its many calls, not within a loop.
    private void Decode(ReadOnlySpan<Entry> entries)
    {
        foreach (ref readonly Entry entry in entries)
        {
            _bytes += entry.Payload.Length;
            if (entry.Kind == EntryKind.Members)
                Follow(entry);
            else if (entry.Kind == EntryKind.Digest)
                StateDigests.RequireKnown(entry);
        }

        if (!PlantedBugs.IsOn(PlantedBugs.ReplaysNothing))
            _decoded.Add(entries);
    }

    [MethodImpl(MethodImplOptions.NoInlining)] // As above.
    private void ApplyDecoded()
    {
        ReadOnlySpan<LoggedCommand> commands = _decoded.All;
        ComingRequests.Tell(restored.Tree, commands);
        foreach (ref readonly LoggedCommand logged in commands)
        {
            restored.Tree.Apply(logged.Command, _changes);
            _changes.Clear(); // The end of one session can have very many.
        }

        _decoded.Clear();
    }

    private void Follow(in Entry entry)
    {
        Membership members = MembersEntry.Read(entry);
        _earlierMembers.Add(_header.Members);
        _header = _header with { Members = members };
    }
}
