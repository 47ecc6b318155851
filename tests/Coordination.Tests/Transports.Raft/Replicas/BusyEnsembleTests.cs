using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A long command keeps the ensemble. The core goes on, and its proofs count only afterwards.</summary>
public sealed class BusyEnsembleTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private readonly EnsembleUnderTest _world = EnsembleUnderTest.Delayed();
    private readonly RaftCore _core = Lead();
    private readonly ClientUnderTest _client;
    private readonly Exchanges _exchanges;
    private LogPosition _applied = new(Index: 1, Term: 2);

    public BusyEnsembleTests()
    {
        _client = _world.Connect();
        _world.Log.Commit(_world.Ensemble);
        _exchanges = new Exchanges(_world.Ensemble, self: 1, FeatureLevels.Newest, _world.Time, Patience)
        {
            Applied = () => _applied,
        };
        _exchanges.Begin(_core.Commit);
        Tick();
    }

    private ServingState State => ((EnsembleConnection)_client.Connection).State;

    [Fact]
    public void A_moved_session_is_disconnected_before_the_next_proof_counts()
    {
        CommitMove();

        CheckTickAfter(Patience / 20);
    }

    [Fact]
    public void A_move_that_is_applied_holds_no_proof_back()
    {
        long before = State.ServesUntil;
        CommitMove();
        _applied = _core.Committed;

        TickWhileBusy(Patience / 20);

        Assert.InRange(State.ServesUntil, before + 1, long.MaxValue);
    }

    [Fact]
    public void After_a_long_time_without_a_proof_all_clients_are_disconnected_before_the_next_one_counts()
    {
        _applied = _core.Committed;

        CheckTickAfter(2 * Patience);
    }

    [Fact]
    public void After_a_long_time_without_a_proof_the_next_one_waits_until_all_is_applied()
    {
        long before = State.ServesUntil;
        _world.Time.Pass(2 * Patience, step: 2 * Patience);
        Tick();
        Assert.Equal(before, State.ServesUntil);

        _applied = _core.Committed;
        Tick();

        Assert.InRange(State.ServesUntil, before + 1, long.MaxValue);
    }

    private static RaftCore Lead()
    {
        var members = new Membership([new Member(1, Guid.Empty, MemberRoles.Voter, "")]);
        var first = new LogPosition(Index: 1, Term: 1);
        var founded = new RestoredState(new HardState(Term: 1, Vote: 0, Commit: 1), first, members, first, default);
        var core = new RaftCore(new RaftConfig { Id = 1 }, founded, seed: 1);
        core.Step(RaftInput.Campaign.Instance);
        while (core.TryTake(out RaftOutput? output))
        {
            if (output is RaftOutput.Append append)
                core.Step(new RaftInput.Persisted(append.Sequence));
        }

        return core;
    }

    private void CheckTickAfter(TimeSpan pause)
    {
        long before = State.ServesUntil;
        TickWhileBusy(pause);
        Assert.Equal(before, State.ServesUntil);

        Tick();
        _world.Time.RunPosted();

        Assert.Equal(["connected", nameof(CloseReason.Disconnected)], _client.Sink.Told);
        Assert.InRange(State.ServesUntil, before + 1, long.MaxValue);
    }

    private void CommitMove()
    {
        var origin = new EntryOrigin(2, 1);
        Command move = ServingState.CommandOf(new AttachSessionRequest(_client.Session, _client.Password, Replica: 2));
        var entry = new Entry(_core.Commit, _core.Term, EntryKind.Command, new PayloadBuffer().Write(origin, move));
        _exchanges.OnCommitted(entry, origin, cluster: default);
    }

    private void TickWhileBusy(TimeSpan pause)
    {
        _world.Time.Pass(pause, step: pause);
        var core = new Thread(Tick) { IsBackground = true };
        lock (State.Gate)
        {
            core.Start();
            core.Join(); // This never ends if the core waits for the ensemble.
        }
    }

    private void Tick() => _exchanges.Ask(_core, new NoPeers());
}
