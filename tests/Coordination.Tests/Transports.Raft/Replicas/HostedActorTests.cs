using System.Collections.Concurrent;
using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports.Raft.Replicas;
using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class HostedActorTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Host _host = new();
    private readonly BlockingCollection<(int Message, bool IsHosted)> _ran = [];

    [Theory]
    [InlineData(false, 9, true)]
    [InlineData(false, 10, false)]
    [InlineData(true, 0, false)]
    public void An_actor_runs_on_its_host_only_if_it_is_quick(bool mayBlock, int recentMs, bool isHosted)
    {
        var actor = new TestActor(isBrief: false, Note, mayBlock) { FindHost = () => _host };
        ((ActorThread.IActor)actor).RecentRun = TimeSpan.FromMilliseconds(recentMs);

        actor.Post(0);

        Assert.Equal(isHosted, _host.TryRunOne(TimeSpan.Zero));
        Assert.Equal((0, isHosted), Next());
    }

    [Fact]
    public void A_host_runs_an_actor_once_and_the_actors_that_it_wakes_run_elsewhere()
    {
        IWorkScheduler? host = _host;
        var woken = new TestActor(isBrief: true, Note, mayBlock: false);
        TestActor? actor = null;
        actor = new TestActor(isBrief: true, Work, mayBlock: false) { FindHost = () => host };

        actor.Post(0);
        Assert.True(_host.TryRunOne(TimeSpan.Zero));

        Assert.Equal([(0, true), (1, false), (2, false)], new[] { Next(), Next(), Next() }.Order());

        void Work(List<int> messages)
        {
            Note(messages);
            if (messages[0] != 0)
                return;
            host = null;
            woken.Post(1);
            actor?.Post(2);
        }
    }

    [Fact]
    public void An_actor_that_always_has_more_moves_to_its_new_host()
    {
        IWorkScheduler? host = null;
        TestActor? actor = null;
        actor = new TestActor(isBrief: true, Again, mayBlock: false) { FindHost = () => host };

        actor.Post(0);

        bool hasMoved = _host.TryRunOne(Patience);
        actor.Stop(); // Otherwise it might go on for ever.
        Assert.True(hasMoved);
        Assert.Equal((0, true), Next());

        void Again(List<int> messages)
        {
            host = _host;
            if (HostThread.Current is null)
                actor?.Post(0);
            else
                Note(messages);
        }
    }

    [Theory]
    [InlineData(ActorHost.FewestCommands - 1, 0, false)]
    [InlineData(ActorHost.FewestCommands, 0, true)]
    [InlineData(ActorHost.MostCommands, ActorHost.MostBytes, true)]
    [InlineData(ActorHost.MostCommands + 1, 0, false)]
    [InlineData(ActorHost.MostCommands, ActorHost.MostBytes + 1, false)]
    public void A_host_gets_neither_a_light_load_nor_a_flood(int commands, int bytes, bool isHosted)
    {
        var chosen = new ActorHost();

        _host.Run(chosen.OnCommand);

        Assert.Equal(isHosted ? _host : null, chosen.For(commands, bytes));
    }

    [Fact]
    public void The_host_is_given_up_when_another_thread_brings_the_commands()
    {
        var chosen = new ActorHost();
        _host.Run(chosen.OnCommand);

        chosen.OnCommand();

        Assert.Null(chosen.For(ActorHost.FewestCommands, bytes: 0));
    }

    [Theory]
    [InlineData(true), InlineData(false)]
    public void Only_a_replica_without_a_cluster_has_a_host(bool isAlone)
    {
        var log = new ReplicaLog(replica: 1, firstNumber: 0, TimeProvider.System, isAlone, ReplicaLog.DefaultBytes);
        Command command = ServingState.CommandOf(new DeleteRequest("/a", -1));

        for (int i = 0; i < ActorHost.FewestCommands; i++)
            _host.Run(() => log.TryOrder(command, origin: null, out _, out _));

        Assert.Equal(isAlone ? _host : null, log.FindHost());
    }

    private void Note(List<int> messages) => _ran.Add((messages[0], HostThread.Current == _host));

    private (int Message, bool IsHosted) Next()
    {
        Assert.True(_ran.TryTake(out (int, bool) next, Patience));
        return next;
    }

    /// <summary>Makes the thread of the test a host for a moment.</summary>
    private sealed class Host : IWorkScheduler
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

        public void Run(Action action)
        {
            HostThread.Current = this;
            try
            {
                action();
            }
            finally
            {
                HostThread.Current = null;
            }
        }
    }
}
