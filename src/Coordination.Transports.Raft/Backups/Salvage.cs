using Coordination.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Backups;

/// <summary>
/// Takes the tree from the directory of a stopped replica. It applies the whole log. A replica learns of a commit only
/// after it has the entry, and stores that knowledge only with later entries. So the last answered writes look like
/// unanswered ones there. An unanswered write has an unknown outcome, and may happen.
/// </summary>
internal static class Salvage
{
    /// <summary>Fills an empty directory. Returns the zxid of the last command.</summary>
    public static Zxid Fill(IStorage empty, IStorage survivor)
    {
        using IDisposable held = FoundingTree.Claim(empty);
        using SnapshotFileWriter founding = FoundingTree.Begin(empty);
        ZnodeTree tree = Read(survivor);
        FoundingTree.Write(founding, tree);
        return tree.LastZxid;
    }

    private static ZnodeTree Read(IStorage survivor)
    {
        using DataDirectory directory = DataDirectory.OpenJoined(survivor);
        using DurableMark mark = DurableMark.Open(survivor);
        RecoveredLog log = LogRecovery.Read(directory, mark.Batch, firstNeeded: 0).ToLog();
        RestoredTree restored = RestoredTree.Load(directory, log, SnapshotCheck.Refuse, newest: null, told: null);
        ZnodeTree tree = restored.Tree;
        var callers = new CallerCodec();
        List<Change> changes = [];
        foreach (Entry entry in log.After(restored.Header.Position).Span)
        {
            if (entry.Kind != EntryKind.Command)
                continue;
            Command command = CommandEntry.Read(entry, callers, out _);
            long timeMs = Math.Max(command.TimeMs, tree.LastTimeMs);
            tree.Apply(command with { Zxid = restored.Origin.ZxidAt(entry.Index), TimeMs = timeMs }, changes);
            changes.Clear();
        }

        return tree;
    }
}
