using Coordination.Raft;
using Coordination.Raft.Log;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Testing;

/// <summary>
/// Checks the safety properties between replicas at the step that could break them (Raft paper, figure 3). Clients
/// notice a breach only if further faults follow it. <see cref="ReplicaAudit"/> reports the steps.
/// </summary>
/// <param name="fail">Called with each breach.</param>
internal sealed class ClusterAudit(Action<string> fail)
{
    private readonly Dictionary<long, byte> _leaders = []; // By their terms.
    private readonly Dictionary<LogPosition, KnownEntry> _entries = [];

    // By index, from 1. An entry was committed in the term of the first replica that applied it, or earlier.
    private readonly List<(long Term, long CommittedIn)> _committed = [];

    // The number of the last committed command of each start of a replica. A start draws the high bits at random.
    private readonly Dictionary<(byte Replica, long HighBits), long> _lastNumbers = [];

    // A commit may rest on an earlier configuration than the present one, so the smallest counts.
    private int _fewestVoters = int.MaxValue;

    /// <summary>Whether a log has an entry, or has a snapshot in its place.</summary>
    public static bool Has(RaftLog log, LogPosition entry) => entry.Index < log.Start.Index || log.Has(entry);

    public void Fail(string breach) => fail(breach);

    /// <summary>Notes the number of voters of a configuration.</summary>
    public void OnVoters(int voters) => _fewestVoters = voters > 0 ? Math.Min(_fewestVoters, voters) : _fewestVoters;

    /// <summary>Election safety: a term has at most one leader.</summary>
    public void OnElected(byte replica, long term)
    {
        if (!_leaders.TryAdd(term, replica) && _leaders[term] != replica)
            fail($"Term {term} has two leaders: the replicas {_leaders[term]} and {replica}.");
    }

    /// <summary>Leader completeness. By log matching, the last entry stands for all before it.</summary>
    public void CheckLeader(long term, RaftLog log)
    {
        int index = _committed.FindLastIndex(entry => entry.CommittedIn < term) + 1;
        if (index > 0 && !Has(log, new LogPosition(index, _committed[index - 1].Term)))
            fail($"The leader of term {term} lacks the committed entry {index}.");
    }

    /// <summary>Log matching: entries with the same index and term are equal, and follow equal entries.</summary>
    /// <param name="entry">An entry that a replica has put into its log.</param>
    /// <param name="termBefore">The term of the entry before it; null if the log no longer tells.</param>
    public void OnAppended(in Entry entry, long? termBefore)
    {
        (EntryKind, uint) content = (entry.Kind, Checksum.Of(entry.Payload.Span));
        if (!_entries.TryGetValue(entry.Position, out KnownEntry? known))
            _entries.Add(entry.Position, known = new KnownEntry(content));
        known.TermBefore ??= termBefore;
        if (entry.Kind == EntryKind.Command && EntryOrigin.TryRead(entry.Payload.Span, out EntryOrigin origin))
            known.Origin = origin;
        if (known.Content != content)
            fail($"Two different entries have index {entry.Index} and term {entry.Term}.");
        else if (termBefore is not null && known.TermBefore != termBefore)
            fail($"Two logs agree at index {entry.Index}, and differ before it.");
    }

    /// <summary>Notes that an entry is on the disk of a replica.</summary>
    public void OnDurable(byte replica, LogPosition entry) => _entries[entry].Holders.Add(replica);

    /// <summary>State machine safety: all replicas apply the same entries, and a majority has stored each.</summary>
    /// <param name="entry">The entry that a replica applies next.</param>
    /// <param name="term">The present term of this replica.</param>
    public void OnCommitted(LogPosition entry, long term)
    {
        if (entry.Index > _committed.Count + 1)
            fail($"Entry {entry.Index} is committed before entry {_committed.Count + 1}.");
        else if (entry.Index > _committed.Count)
            AddCommitted(entry, term);
        else if (_committed[(int)entry.Index - 1].Term != entry.Term)
            fail($"Two different entries are committed at index {entry.Index}.");
    }

    private void AddCommitted(LogPosition entry, long term)
    {
        _committed.Add((entry.Term, term));

        // Each founder writes the first entry itself.
        int holders = _entries.GetValueOrDefault(entry)?.Holders.Count ?? 0;
        if (entry.Index > 1 && holders <= _fewestVoters / 2)
            fail($"Entry {entry.Index} is committed, and has been on {holders} of {_fewestVoters} disks.");
        if (_entries.GetValueOrDefault(entry)?.Origin is { } origin)
            CheckNumber(entry.Index, origin);
    }

    // A leader recognizes repeated commands by their numbers.
    private void CheckNumber(long index, EntryOrigin origin)
    {
        (byte, long) start = (origin.Replica, origin.Number >> 24);
        if (_lastNumbers.TryGetValue(start, out long last) && origin.Number <= last)
            fail($"Entry {index} commits a command of replica {origin.Replica} twice, or out of order.");
        _lastNumbers[start] = origin.Number;
    }

    private sealed record KnownEntry((EntryKind Kind, uint Checksum) Content)
    {
        public long? TermBefore { get; set; }

        public EntryOrigin? Origin { get; set; }

        public HashSet<byte> Holders { get; } = [];
    }
}
