using System.Runtime.CompilerServices;
using Coordination.Raft;
using Coordination.Tests.Tree;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>What a follower hands on reaches the leader's log once, in order, though messages are lost.</summary>
public sealed class ForwardingTests
{
    private const long Run = 7;

    [Fact]
    public void Each_command_is_taken_once_and_in_order_whatever_is_lost() => Cases.ForAll(200, (int seed) =>
    {
        var random = new Random(seed);
        var (own, leader) = (new OwnCommands(), new ForwardedCommands());
        var (taken, committed) = (new List<long>(), 0);
        var (attempt, part, number) = (0, 0, 100L);
        for (int step = 0; step < 300; step++)
        {
            for (int i = random.Next(3); i > 0; i--)
                own.Add(new Proposed(++number, null, new byte[random.Next(20)]));
            if (!TryHandOn(own, leader, random, attempt, ref part, taken))
            {
                own.TakeBackAll();
                (attempt, part) = (attempt + 1, 0);
            }

            while (committed < taken.Count && random.Next(3) > 0)
                own.OnCommitted(taken[committed++]);
        }

        Assert.Equal(Enumerable.Range(101, taken.Count).Select(each => (long)each), taken);
        Assert.True(taken.Count > 100);
    });

    /// <summary>What is too much for the link would be lost, and sent again behind its own copies.</summary>
    [Fact]
    public void No_more_is_handed_on_than_the_leader_commits()
    {
        var own = new OwnCommands();
        for (int number = 1; number <= 10; number++)
            own.Add(new Proposed(number, null, new byte[10]));

        Assert.Equal([1, 2, 3], TakeAll());
        own.OnCommitted(1);
        Assert.Equal([4], TakeAll());
        own.TakeBackAll();
        own.OnCommitted(2);
        Assert.Equal([3, 4, 5], TakeAll());

        List<long> TakeAll()
        {
            var taken = new List<long>();
            while (own.Take(mostBytes: 1, mostHandedOn: 30) is { IsEmpty: false } next)
                taken.Add(next.Span[0].Token);
            return taken;
        }
    }

    [Fact]
    public void The_payload_of_a_committed_command_leaves_the_memory()
    {
        var own = new OwnCommands();
        WeakReference payload = CommitOne(own);

        GC.Collect();

        Assert.False(payload.IsAlive);
        GC.KeepAlive(own);
    }

    [Fact]
    public void In_a_new_term_it_begins_anew_with_what_is_not_committed()
    {
        var leader = new ForwardedCommands();
        ReadOnlyMemory<Proposal> commands = new[] { new Proposal(5, EntryKind.Command, default) };

        Assert.Equal(1, leader.Take(2, new PeerMessage.Commands(1, Run, 0, 0, commands)).Length);
        Assert.Equal(0, leader.Take(2, new PeerMessage.Commands(1, Run, 1, 0, commands)).Length);
        Assert.Equal(1, leader.Take(2, new PeerMessage.Commands(2, Run, 2, 0, commands)).Length);
    }

    [Fact]
    public void A_late_message_from_before_a_restart_lets_no_command_happen_twice()
    {
        var leader = new ForwardedCommands();
        var before = new PeerMessage.Commands(1, Run, 0, 0, new[] { new Proposal(5, EntryKind.Command, default) });
        PeerMessage.Commands after = before with { Run = Run + 1 };
        PeerMessage.Commands[] arrivals = [after, before, after with { Attempt = 1 }, before];

        Assert.Equal([1, 1, 0, 0], arrivals.Select(message => leader.Take(2, message).Length));
    }

    // Not inlined, so that nothing of the payload is left on the stack of the caller.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference CommitOne(OwnCommands own)
    {
        byte[] payload = new byte[10];
        own.Add(new Proposed(1, null, payload));
        own.OnCommitted(1);
        return new WeakReference(payload);
    }

    /// <summary>Hands on all there is; false if the connection broke, and all that followed on it is lost.</summary>
    private static bool TryHandOn(
        OwnCommands own, ForwardedCommands leader, Random random, int attempt, ref int part, List<long> taken)
    {
        bool isConnected = true;
        while (own.Take(mostBytes: 30) is { IsEmpty: false } next)
        {
            isConnected &= random.Next(10) > 0;
            ReadOnlyMemory<Proposal> arrived = isConnected
                ? leader.Take(2, new PeerMessage.Commands(1, Run, attempt, part++, next))
                : default;
            taken.AddRange(arrived.ToArray().Select(command => command.Token));
        }

        return isConnected;
    }
}
