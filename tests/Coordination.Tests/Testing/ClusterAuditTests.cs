using Coordination.Raft;
using Coordination.Raft.Log;
using Coordination.Testing;

namespace Coordination.Tests.Testing;

/// <summary>Each check between replicas accepts the right step, and reports the wrong one after it.</summary>
public sealed class ClusterAuditTests
{
    private static readonly Entry First = new(1, 1, EntryKind.Members, default);
    private static readonly Entry Second = new(2, 2, EntryKind.Command, "a"u8.ToArray());

    private readonly List<string> _breaches = [];
    private readonly ClusterAudit _audit;

    public ClusterAuditTests()
    {
        _audit = new ClusterAudit(_breaches.Add);
        _audit.OnVoters(3);
        _audit.OnCommitted(First.Position, term: 2);
        _audit.OnAppended(Second, termBefore: 1);
    }

    [Fact]
    public void A_term_has_one_leader()
    {
        _audit.OnElected(1, term: 2);
        _audit.OnElected(2, term: 3);

        _audit.OnElected(3, term: 2);

        Assert.Equal(["Term 2 has two leaders: the replicas 1 and 3."], _breaches);
    }

    [Fact]
    public void A_position_has_one_entry_and_one_past()
    {
        _audit.OnAppended(Second, termBefore: null);

        _audit.OnAppended(new Entry(2, 2, EntryKind.Command, "b"u8.ToArray()), termBefore: 1);
        _audit.OnAppended(Second, termBefore: 2);

        Assert.Equal(
            ["Two different entries have index 2 and term 2.", "Two logs agree at index 2, and differ before it."],
            _breaches);
    }

    [Fact]
    public void A_commit_needs_the_disks_of_a_majority()
    {
        _audit.OnDurable(1, Second.Position);
        _audit.OnDurable(1, Second.Position);

        _audit.OnCommitted(Second.Position, term: 2);

        Assert.Equal(["Entry 2 is committed, and has been on 1 of 3 disks."], _breaches);
    }

    [Fact]
    public void All_replicas_commit_the_same_entries_without_a_gap()
    {
        CommitSecond(term: 2);
        _audit.OnCommitted(Second.Position, term: 5);

        _audit.OnCommitted(new LogPosition(2, 3), term: 3);
        _audit.OnCommitted(new LogPosition(4, 3), term: 3);

        Assert.Equal(
            ["Two different entries are committed at index 2.", "Entry 4 is committed before entry 3."], _breaches);
    }

    [Fact]
    public void A_leader_has_all_that_earlier_terms_have_committed()
    {
        CommitSecond(term: 4);
        _audit.CheckLeader(term: 3, new RaftLog(default, [First]));
        _audit.CheckLeader(term: 5, new RaftLog(default, [First, Second]));
        _audit.CheckLeader(term: 6, new RaftLog(new LogPosition(3, 4), []));

        _audit.CheckLeader(term: 7, new RaftLog(default, [First]));

        Assert.Equal(["The leader of term 7 lacks the committed entry 2."], _breaches);
    }

    private void CommitSecond(long term)
    {
        _audit.OnDurable(1, Second.Position);
        _audit.OnDurable(2, Second.Position);
        _audit.OnCommitted(Second.Position, term);
    }
}
