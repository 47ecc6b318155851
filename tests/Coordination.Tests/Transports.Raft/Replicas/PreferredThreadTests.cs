using System.Collections.Concurrent;
using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class PreferredThreadTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly TestThread _thread = new();
    private readonly BlockingCollection<(int Message, bool IsPreferred)> _ran = [];

    [Theory]
    [InlineData(false, 9, true)]
    [InlineData(false, 10, false)]
    [InlineData(true, 0, false)]
    public void An_actor_runs_on_its_preferred_thread_only_if_it_is_quick(bool mayBlock, int recentMs, bool isPreferred)
    {
        var actor = new TestActor(isBrief: false, Note, mayBlock) { FindPreferred = () => _thread };
        ((ActorThread.IActor)actor).RecentRun = TimeSpan.FromMilliseconds(recentMs);

        actor.Post(0);

        Assert.Equal(isPreferred, _thread.TryRunOne(TimeSpan.Zero));
        Assert.Equal((0, isPreferred), Next());
    }

    [Fact]
    public void A_request_thread_runs_an_actor_once_and_the_actors_that_it_wakes_run_elsewhere()
    {
        IWorkScheduler? thread = _thread;
        var woken = new TestActor(isBrief: true, Note, mayBlock: false);
        TestActor? actor = null;
        actor = new TestActor(isBrief: true, Work, mayBlock: false) { FindPreferred = () => thread };

        actor.Post(0);
        Assert.True(_thread.TryRunOne(TimeSpan.Zero));

        Assert.Equal([(0, true), (1, false), (2, false)], new[] { Next(), Next(), Next() }.Order());

        void Work(List<int> messages)
        {
            Note(messages);
            if (messages[0] != 0)
                return;
            thread = null;
            woken.Post(1);
            actor?.Post(2);
        }
    }

    [Fact]
    public void An_actor_that_always_has_more_moves_to_its_new_preferred_thread()
    {
        IWorkScheduler? thread = null;
        TestActor? actor = null;
        actor = new TestActor(isBrief: true, Again, mayBlock: false) { FindPreferred = () => thread };

        actor.Post(0);

        bool hasMoved = _thread.TryRunOne(Patience);
        actor.Stop(); // Otherwise it might go on for ever.
        Assert.True(hasMoved);
        Assert.Equal((0, true), Next());

        void Again(List<int> messages)
        {
            thread = _thread;
            if (RequestThread.Current is null)
                actor?.Post(0);
            else
                Note(messages);
        }
    }

    [Theory]
    [InlineData(ThreadChoice.FewestCommands - 1, 0, false)]
    [InlineData(ThreadChoice.FewestCommands, 0, true)]
    [InlineData(ThreadChoice.MostCommands, ThreadChoice.MostBytes, true)]
    [InlineData(ThreadChoice.MostCommands + 1, 0, false)]
    [InlineData(ThreadChoice.MostCommands, ThreadChoice.MostBytes + 1, false)]
    public void A_request_thread_gets_neither_a_light_load_nor_a_flood(int commands, int bytes, bool isPreferred)
    {
        var chosen = new ThreadChoice();

        _thread.Run(chosen.OnCommand);

        Assert.Equal(isPreferred ? _thread : null, chosen.For(commands, bytes));
    }

    [Fact]
    public void The_request_thread_is_given_up_when_another_thread_brings_the_commands()
    {
        var chosen = new ThreadChoice();
        _thread.Run(chosen.OnCommand);

        chosen.OnCommand();

        Assert.Null(chosen.For(ThreadChoice.FewestCommands, bytes: 0));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public void Only_a_replica_without_a_cluster_prefers_a_thread(bool isAlone)
    {
        var log = new ReplicaLog(replica: 1, firstNumber: 0, TimeProvider.System, isAlone, ReplicaLog.DefaultBytes);
        Command command = ServingState.CommandOf(new DeleteRequest("/a", -1));

        for (int i = 0; i < ThreadChoice.FewestCommands; i++)
            _thread.Run(() => log.TryOrder(command, origin: null, out _, out _));

        Assert.Equal(isAlone ? _thread : null, log.FindPreferred());
    }

    private void Note(List<int> messages) => _ran.Add((messages[0], RequestThread.Current == _thread));

    private (int Message, bool IsPreferred) Next()
    {
        Assert.True(_ran.TryTake(out (int, bool) next, Patience));
        return next;
    }

    /// <summary>Keeps its items until the test runs them.</summary>
    private sealed class TestThread : IWorkScheduler
    {
        private readonly BlockingCollection<IThreadPoolWorkItem> _items = [];

        public void Post(IThreadPoolWorkItem item) => _items.Add(item);

        public bool TryRunOne(TimeSpan longestWait)
        {
            if (!_items.TryTake(out IThreadPoolWorkItem? item, longestWait))
                return false;
            Run(item.Execute);
            return true;
        }

        public void Run(Action action) => RequestThreads.Run(this, action);
    }
}
