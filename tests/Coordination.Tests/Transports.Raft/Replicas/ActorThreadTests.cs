using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class ActorThreadTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Fact]
    public void What_an_actor_has_woken_runs_behind_it_on_its_thread_and_what_is_brief_first()
    {
        var ran = new List<(string Name, int Thread)>();
        using var done = new ManualResetEventSlim();
        var slow = new TestActor(isBrief: false, _ => { Note("slow"); done.Set(); });
        var brief = new TestActor(isBrief: true, _ => Note("brief"));
        var waker = new TestActor(isBrief: true, _ =>
        {
            Note("waker");
            slow.Post(0);
            brief.Post(0);
        });

        waker.Post(0);

        Assert.True(done.Wait(Patience, TestContext.Current.CancellationToken));
        Assert.Equal(["waker", "brief", "slow"], ran.Select(one => one.Name));
        Assert.Single(ran.Select(one => one.Thread).Distinct());

        void Note(string name) => ran.Add((name, Environment.CurrentManagedThreadId));
    }

    [Fact]
    public void Urgent_messages_take_an_actor_from_a_blocked_thread_that_has_woken_it()
    {
        var taken = new BlockingCollection<int>();
        var core = new TestActor(isBrief: true, messages => messages.ForEach(taken.Add));
        using var woken = new ManualResetEventSlim();
        using var unblocked = new ManualResetEventSlim();
        var applier = new TestActor(isBrief: false, _ =>
        {
            core.Post(1);
            woken.Set();
            unblocked.Wait(2 * Patience, CancellationToken.None);
        });
        applier.Post(0);
        Assert.True(woken.Wait(Patience, TestContext.Current.CancellationToken));

        core.PostUrgently(2);
        core.PostUrgently(3);

        Assert.Equal([1, 2, 3], [Next(), Next(), Next()]);
        unblocked.Set();
        core.Post(4);
        Assert.Equal(4, Next());

        int Next() => taken.TryTake(out int next, Patience) ? next : throw new TimeoutException();
    }

    [Fact]
    public async Task An_actor_that_is_taken_over_works_on_one_thread_at_a_time_and_loses_no_message()
    {
        const int Count = 100_000;
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        (int workers, int overlaps, int next) = (0, 0, 0);
        var actor = new TestActor(isBrief: true, messages =>
        {
            Interlocked.Add(ref overlaps, Interlocked.Increment(ref workers) - 1);
            messages.ForEach(message => next += message == next ? 1 : 0);
            Interlocked.Decrement(ref workers);
            if (messages[^1] == Count - 1)
                done.SetResult();
        });

        for (int i = 0; i < Count; i++)
            actor.PostUrgently(i);

        await done.Task.WaitAsync(TestContext.Current.CancellationToken);
        Assert.Equal((0, Count), (overlaps, next));
    }

    [Fact]
    public void Code_of_the_application_may_wait_for_an_actor_that_it_has_woken()
    {
        using var answered = new ManualResetEventSlim();
        using var done = new ManualResetEventSlim();
        var core = new TestActor(isBrief: true, _ => answered.Set());
        var link = new TestActor(isBrief: true, _ =>
        {
            using ActorThread.Absence absence = ActorThread.Leave();
            core.Post(0);
            if (answered.Wait(Patience, CancellationToken.None))
                done.Set();
        });

        link.Post(0);

        Assert.True(done.Wait(Patience, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void A_peer_that_takes_nothing_holds_up_no_actor()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { SendTimeout = 30_000 };
        socket.Connect(listener.LocalEndpoint);
        using Socket peer = listener.AcceptSocket();
        using var stream = new PeerStream(socket);
        socket.Blocking = false;
        using var done = new ManualResetEventSlim();
        var behind = new TestActor(isBrief: false, _ => done.Set());
        var sender = new TestActor(isBrief: true, _ => stream.Write(new byte[64 << 20]));
        var waker = new TestActor(isBrief: true, _ =>
        {
            sender.Post(0);
            behind.Post(0);
        });

        waker.Post(0);

        Assert.True(done.Wait(Patience, TestContext.Current.CancellationToken));
    }

    [Fact]
    public void What_a_thread_hands_over_while_it_gathers_is_taken_together()
    {
        using var done = new ManualResetEventSlim();
        List<int[]> taken = [];
        var actor = new TestActor(isBrief: true, messages =>
        {
            taken.Add([.. messages]);
            done.Set();
        });

        // Nothing is asserted while it gathers: a thread that never ended it would run no actor of a later test.
        (bool First, bool Second) gathers = (ActorThread.TryGather(), ActorThread.TryGather());
        for (int i = 0; i < 100; i++)
            actor.Post(i);
        bool hasWaited = ActorThread.HasWoken;
        ActorThread.EndGathering();

        Assert.Equal((true, false), gathers); // The first caller ends it.
        Assert.True(hasWaited);
        Assert.True(done.Wait(Patience, TestContext.Current.CancellationToken));
        Assert.Equal(Enumerable.Range(0, 100), Assert.Single(taken));
    }

    [Fact]
    public void What_a_thread_has_gathered_can_go_on_before_it_ends()
    {
        using var done = new ManualResetEventSlim();
        var actor = new TestActor(isBrief: true, _ => done.Set());
        bool isDone;

        ActorThread.TryGather();
        try
        {
            actor.Post(0);
            ActorThread.HandOn();
            isDone = done.Wait(Patience, TestContext.Current.CancellationToken);
        }
        finally
        {
            ActorThread.EndGathering();
        }

        Assert.True(isDone);
    }

    [Theory]
    [InlineData(false, 0, true)]
    [InlineData(true, 0, false)]
    [InlineData(false, 1, false)]
    public void A_gathered_actor_runs_on_the_caller_only_if_it_is_quick(bool mayBlock, int recentMs, bool runsHere)
    {
        var ran = new BlockingCollection<int>();
        var actor = new TestActor(isBrief: false, _ => ran.Add(Environment.CurrentManagedThreadId), mayBlock);
        ((ActorThread.IActor)actor).RecentRun = TimeSpan.FromMilliseconds(recentMs);

        ActorThread.TryGather();
        actor.Post(0);
        ActorThread.RunGathered();

        Assert.True(ran.TryTake(out int thread, Patience));
        Assert.Equal(runsHere, thread == Environment.CurrentManagedThreadId);
    }

    [Fact]
    public void An_actor_that_always_has_more_leaves_the_caller_after_one_run()
    {
        var ran = new BlockingCollection<(int Message, bool IsHere)>();
        int here = Environment.CurrentManagedThreadId;
        TestActor? actor = null;
        actor = new TestActor(isBrief: true, Again, mayBlock: false);

        ActorThread.TryGather();
        actor.Post(0);
        ActorThread.RunGathered();

        Assert.Equal(
            [(0, true), (1, false), (2, false)], ran.GetConsumingEnumerable(TestContext.Current.CancellationToken));

        void Again(List<int> messages)
        {
            ran.Add((messages[0], Environment.CurrentManagedThreadId == here));
            if (messages[0] < 2)
                actor?.Post(messages[0] + 1);
            else
                ran.CompleteAdding();
        }
    }
}
