using System.Diagnostics.CodeAnalysis;
using Coordination.Tree.Digests;

namespace Coordination.Tree.Sessions;

/// <summary>All sessions, and the counter for their ids.</summary>
internal sealed class SessionTable
{
    /// <summary>
    /// A number that no replica has. In the owner of a znode it marks a time to live (<c>EphemeralType.TTL</c>).
    /// </summary>
    public const byte ReservedReplica = 255;

    private const int CounterBits = 56;

    // A skip to a zxid ends in the first half of the numbers. One from above it leaves a quarter for new sessions.
    private const long Half = 1L << (CounterBits - 1);
    private const long MostSkipped = Half + (Half / 2);
    private const int SlowdownAboveZxid = 100;

    /// <summary>The digests are updated at the latest when this many sessions have changed.</summary>
    private const int MostChanged = 1 << 10;

    private readonly Dictionary<SessionId, Session> _sessions = [];

    // The sessions whose digests are out of date. Some may have been removed since.
    private readonly List<SessionId> _changed = [];

    public int Count => _sessions.Count;

    public IEnumerable<Session> All => _sessions.Values;

    /// <summary>
    /// The number of sessions opened so far. The next id is one above. It never decreases, so no id is used twice.
    /// </summary>
    public long Opened { get; set; }

    /// <summary>The sum of the digests of all sessions and of the counter.</summary>
    public UInt128 Digest
    {
        get
        {
            UpdateDigests();
            var counter = new Hash128(Mixing.Second);
            counter.Add(Opened, Opened);
            return DigestOfSessions + counter.Value;
        }
    }

    private UInt128 DigestOfSessions { get; set; }

    public bool TryGet(SessionId id, [NotNullWhen(true)] out Session? session) =>
        _sessions.TryGetValue(id, out session);

    public SessionRecord Open(SessionPassword password, int timeoutMs, byte replica, bool remembersAnswers)
    {
        Opened++;
        var id = new SessionId(((long)replica << CounterBits) | Opened);
        var record = new SessionRecord(id, password, timeoutMs, Attach: 1, replica, remembersAnswers);
        var session = new Session(record);
        _sessions.Add(id, session);
        NoteChange(session);
        return record;
    }

    /// <summary>Skips the ids that an earlier ensemble may have given after it had this table.</summary>
    /// <param name="begin">The first zxid of the new ensemble. It grows by 2,000,000 a second.</param>
    /// <remarks>
    /// Ids that were imported from ZooKeeper may be above it. They go on by a hundredth of it, which is enough for
    /// 20,000 sessions a second.
    /// </remarks>
    public void SkipTo(Zxid begin)
    {
        long first = begin.Value % Half;
        Opened = first > Opened ? first : Math.Max(Opened, Math.Min(Opened + (first / SlowdownAboveZxid), MostSkipped));
    }

    /// <summary>Adds a session from a snapshot. Returns false if it exists already.</summary>
    public bool TryRestore(in SessionImage image)
    {
        var session = new Session(image.Record);
        session.Restore(image);
        if (!_sessions.TryAdd(image.Record.Id, session))
            return false;

        NoteChange(session);
        return true;
    }

    public void Remove(Session session)
    {
        _sessions.Remove(session.Record.Id);
        DigestOfSessions -= session.Digest;
    }

    /// <summary>Replaces the record of a session.</summary>
    public void Renew(Session session, SessionRecord next)
    {
        session.Renew(next);
        NoteChange(session);
    }

    /// <summary>Removes the answers that the session has received.</summary>
    public void Forget(Session session, int xid, int ackedXid)
    {
        session.Forget(xid, ackedXid);
        NoteChange(session);
    }

    /// <summary>Keeps an answer until the session acknowledges it.</summary>
    public void Keep(Session session, KeptAnswer answer)
    {
        session.Keep(answer);
        NoteChange(session);
    }

    private void NoteChange(Session session)
    {
        if (session.IsChanged)
            return;

        session.IsChanged = true;
        _changed.Add(session.Record.Id);
        if (_changed.Count == MostChanged)
            UpdateDigests();
    }

    private void UpdateDigests()
    {
        foreach (SessionId id in _changed)
        {
            if (!_sessions.TryGetValue(id, out Session? session))
                continue;

            DigestOfSessions -= session.Digest;
            session.UpdateDigest();
            session.IsChanged = false;
            DigestOfSessions += session.Digest;
        }

        _changed.Clear();
    }
}
