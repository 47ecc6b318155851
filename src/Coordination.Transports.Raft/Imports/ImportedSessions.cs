using Coordination.Tree.Sessions;

namespace Coordination.Transports.Raft.Imports;

/// <summary>The sessions in ZooKeeper's files.</summary>
internal sealed class ImportedSessions
{
    private const long CounterMask = (1L << 56) - 1;
    private const long MostOpened = CounterMask >> 1; // Leaves room for the ids of new sessions.

    private readonly Dictionary<long, int> _timeouts = [];
    private readonly HashSet<long> _owners = [];
    private long _opened;

    public void Open(long session, int timeoutMs)
    {
        _timeouts[session] = timeoutMs;
        _opened = Math.Max(_opened, session & CounterMask);
    }

    public void Close(long session) => _timeouts.Remove(session);

    public bool IsOpen(long session) => _timeouts.ContainsKey(session);

    /// <summary>Notes that a session owns a znode.</summary>
    public void Own(long session) => _owners.Add(session);

    /// <summary>The sessions that own a znode but are not open.</summary>
    public long[] WithoutTimeout() => [.. _owners.Where(owner => !IsOpen(owner))];

    /// <summary>Adds all open sessions to a table. New sessions get ids that none of the imported ones had.</summary>
    public void MoveTo(SessionTable table)
    {
        foreach ((long id, int timeoutMs) in _timeouts)
        {
            var record = new SessionRecord(
                new SessionId(id), JavaPassword.Of(id), timeoutMs, Attach: 1, Replica: 0, RemembersAnswers: false);
            table.TryRestore(new SessionImage(record, LastXid: 0, []));
        }

        table.Opened = Math.Min(_opened, MostOpened);
    }
}
