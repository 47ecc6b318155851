using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Testing;
using Coordination.Tests.Raft.Paper;
using Coordination.Tests.Raft.Simulated;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Testing;

/// <summary>Each check of a replica accepts the right step, and reports the wrong one after it.</summary>
public sealed class ReplicaAuditTests
{
    private readonly List<string> _breaches = [];
    private readonly SimulatedDisk _disk = new(new SeededRandom(1));
    private readonly ReplicaAudit _audit;

    public ReplicaAuditTests() => _audit = new ReplicaAudit(1, _disk, new ClusterAudit(_breaches.Add));

    [Fact]
    public void A_restart_keeps_the_log()
    {
        _audit.OnStarted(WithEntriesOf(2, 2));
        _audit.OnStarted(WithEntriesOf(2, 2));

        _audit.OnStarted(WithEntriesOf(2));

        Assert.Equal(["Replica 1 has lost entry 3, which was on its disk."], _breaches);
    }

    [Fact]
    public void Only_a_snapshot_from_elsewhere_replaces_the_log()
    {
        _audit.OnStarted(WithEntriesOf(2, 2));
        _audit.OnStarted(WithSnapshotAt(new LogPosition(2, 3)));
        _audit.Forgive();
        _audit.OnStarted(WithEntriesOf(2, 2));

        _audit.OnStarted(WithSnapshotAt(new LogPosition(2, 2)));

        Assert.Equal(["Replica 1 has lost entry 3, which was on its disk."], _breaches);
    }

    [Fact]
    public void The_election_of_an_only_voter_hides_no_lost_term()
    {
        _audit.OnStarted(WithSnapshotAt(new LogPosition(2, 2), term: 5, voters: 1));
        _audit.OnStarted(WithSnapshotAt(new LogPosition(2, 2), term: 5, voters: 1));

        _audit.OnStarted(WithSnapshotAt(new LogPosition(2, 2), term: 4, voters: 1));

        Assert.Equal(["Replica 1 has forgotten term 5 or its vote in it."], _breaches);
    }

    [Fact]
    public void A_vote_is_on_the_disk_before_it_leaves()
    {
        _audit.OnStarted(WithEntriesOf(2));
        _audit.OnWritten(new RaftOutput.Append(1, new HardState(3, 2, 1), null, 0, default, default));
        _audit.OnSent(2, new VoteAnswer(3, 3, IsPreVote: false, IsGranted: true));

        _audit.OnSent(2, new VoteAnswer(4, 4, IsPreVote: false, IsGranted: true));

        Assert.Equal(["Replica 1 votes for 2 in term 4, and that is not on its disk."], _breaches);
    }

    [Fact]
    public void An_entry_is_on_the_disk_before_it_is_acknowledged()
    {
        var replica = new CoreUnderTest(voters: 3, 2);
        _audit.OnStarted(replica.Core);
        replica.Lead(voters: 3); // The audit sees no write of the leader's first entry.
        _audit.OnSent(2, new AppendAnswer(replica.Core.Term, 2));

        _audit.OnSent(2, new AppendAnswer(replica.Core.Term, 3));

        Assert.Equal(["Replica 1 acknowledges entry 3, which is not on its disk."], _breaches);
    }

    [Fact]
    public void A_second_sync_does_not_make_up_for_a_failed_one()
    {
        using IStorageFile segment = CreateSegment();
        var append = new RaftOutput.Append(1, new HardState(3, 2, 1), null, 0, default, default);
        _audit.OnWritten(append);
        segment.Write(0, [7]);
        _disk.Plan = (_disk.Steps + 1, DiskFault.Error);
        Assert.Throws<StorageException>(segment.Sync);
        segment.Sync();

        _audit.OnWritten(append);

        Assert.Equal(["Replica 1 takes a write for durable, and log/1.log is not synced."], _breaches);
    }

    [Fact]
    public void A_recovered_log_is_on_the_disk_before_the_replica_starts()
    {
        using IStorageFile segment = CreateSegment();
        _audit.OnStarted(WithEntriesOf(2));
        segment.Write(0, [7]);
        _disk.Kill();

        _audit.OnStarted(WithEntriesOf(2, 2));

        Assert.Equal(["Replica 1 takes its recovered log for durable, and log/1.log is not synced."], _breaches);
    }

    private IStorageFile CreateSegment()
    {
        IStorageFile segment = _disk.Create("log/1.log");
        segment.Write(0, [0]);
        segment.Sync();
        _disk.SyncDirectory("log");
        return segment;
    }

    private static RaftCore WithEntriesOf(params long[] terms) => new CoreUnderTest(voters: 3, terms).Core;

    private static RaftCore WithSnapshotAt(LogPosition snapshot, long term = 3, int voters = 3)
    {
        var members = new Membership(
            [.. Enumerable.Range(1, voters).Select(id => RaftWorld.MemberOf(id, MemberRoles.Voter))]);
        var disk = new RestoredState(new HardState(term, 0, snapshot.Index), snapshot, members, snapshot, default);
        return new RaftCore(new RaftConfig { Id = 1 }, disk, seed: 1);
    }
}
