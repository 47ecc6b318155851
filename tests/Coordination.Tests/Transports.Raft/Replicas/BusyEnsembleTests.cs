using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Requests;
using Coordination.Tests.Ensemble;
using Coordination.Transports;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A long command keeps the ensemble. The core goes on.</summary>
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

    [Theory, InlineData("send"), InlineData("prove"), InlineData("prove another")]
    public void A_move_disconnects_its_session_before_the_next_answer_and_no_other(string call)
    {
        ClientUnderTest bystander = _world.Connect();
        _world.Log.Commit(_world.Ensemble);
        _world.Ensemble.Lead(true);
        CommitMove(index: _world.Ensemble.LastZxid.Value + 1);
        for (int tick = 0; tick < 60; tick++)
            TickWhileBusy(Patience / 20);

        var exists = new ExistsRequest(ZPath.Root, Watch: false);
        var moved = (EnsembleConnection)_client.Connection;
        Assert.False(moved.TryExecute(new RequestHeader(1, AckedXid: 0), exists, out Answer<ExistsResponse> _));
        Assert.False(moved.TryGet(ZPath.Root, out _));
        if (call == "send")
            _client.Send(exists);
        else if (call == "prove")
            Assert.False(moved.TryProveAlive());
        else
            Assert.True(bystander.Connection.TryProveAlive());
        _world.Time.RunPosted();

        Assert.Equal(["connected", nameof(CloseReason.Disconnected)], _client.Sink.Told);
        Assert.Equal(ErrorCode.Ok, bystander.Call(exists).Code);
    }

    [Fact]
    public void A_move_that_is_applied_disconnects_nobody()
    {
        _world.Ensemble.Lead(true);
        CommitMove(index: _world.Ensemble.LastZxid.Value); // The session has come back since.
        TickWhileBusy(Patience / 20);

        Assert.Equal(ErrorCode.Ok, _client.Call(new ExistsRequest(ZPath.Root)).Code);
    }

    [Theory, InlineData(195, true), InlineData(225, false)]
    public void Its_clients_are_served_for_200_ticks_and_the_rest_of_the_last_proof(int ticks, bool isServed)
    {
        _world.Ensemble.Lead(true);
        for (int tick = 0; tick < ticks; tick++)
        {
            _world.Time.Pass(Patience / 20, step: Patience / 20);
            Tick();
            _client.Connection.TryProveAlive();
        }

        Assert.Equal(isServed, _client.Connection.TryProveAlive());
    }

    [Fact]
    public void After_a_long_time_without_a_proof_all_clients_are_disconnected_before_the_next_one_counts()
    {
        _applied = _core.Committed;
        long before = State.ServesUntil;
        TickWhileBusy(2 * Patience);
        Assert.Equal(before, State.ServesUntil);

        Tick();
        _world.Time.RunPosted();

        Assert.Equal(["connected", nameof(CloseReason.Disconnected)], _client.Sink.Told);
        Assert.InRange(State.ServesUntil, before + 1, long.MaxValue);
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

    private void CommitMove(long index)
    {
        var origin = new EntryOrigin(2, 1);
        Command move = ServingState.CommandOf(new AttachSessionRequest(_client.Session, _client.Password, Replica: 2));
        var entry = new Entry(index, _core.Term, EntryKind.Command, new PayloadBuffer().Write(origin, move));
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
