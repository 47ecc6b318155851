using Coordination.Tree.Commands;

namespace Coordination.Testing;

/// <summary>All changes of the ensemble's tree: which process made them, and when.</summary>
internal sealed class TreeHistory
{
    private readonly Dictionary<string, List<TreeChange>> _changes = new(StringComparer.Ordinal);
    private readonly Dictionary<SessionId, string> _owners = [];
    private readonly Dictionary<(string Process, ulong Content), int> _writes = [];

    public TreeHistory(SimulationRecord record)
    {
        foreach (ObservedConnection connection in record.Wire.Connections)
        {
            if (connection.Session != SessionId.None)
                _owners.TryAdd(connection.Session, connection.Process);
        }

        if (record.Ensemble is not { } ensemble)
            return;
        List<AppliedCommand> applied = ensemble.Apply();
        for (int i = 0; i < applied.Count; i++)
            Add(applied[i], record.OrderedAt[i]);
    }

    /// <summary>All znodes that have changed.</summary>
    public IEnumerable<string> Paths => _changes.Keys;

    /// <summary>The changes of a znode, in order.</summary>
    public List<TreeChange> Of(string path) => _changes.GetValueOrDefault(path) ?? [];

    /// <summary>The process of a session; null if it is not known.</summary>
    public string? OwnerOf(SessionId session) => _owners.GetValueOrDefault(session);

    /// <summary>How often a write of this content has taken effect for a process.</summary>
    public int CountOf(string process, ulong content) => _writes.GetValueOrDefault((process, content));

    private void Add(in AppliedCommand applied, TimeSpan at)
    {
        Command command = applied.Command;
        string? owner = command.Body is ExpireSessionRequest ? null : OwnerOf(command.Session);
        foreach (Change change in applied.Changes)
        {
            if (!_changes.TryGetValue(change.Path.Value, out List<TreeChange>? changes))
                _changes[change.Path.Value] = changes = [];
            changes.Add(new TreeChange(change.Zxid, change.Type, at, owner, command.Body));
        }

        bool isDone = applied.Answer.Code == ErrorCode.Ok && applied.Answer.Zxid == command.Zxid;
        if (isDone && owner is not null && WriteContent.Of(command.Body) is { } content)
            _writes[(owner, content)] = CountOf(owner, content) + 1;
    }
}
