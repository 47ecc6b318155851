using Coordination.Raft;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class RepeatedCommandsTests
{
    private readonly OwnCommands _own = new();

    [Fact]
    public void They_go_one_message_at_a_time_and_only_newer_ones_go_together()
    {
        Add(1, 2, 3);
        Assert.Equal([1, 2, 3], TakeAll());
        Add(4, 5);

        _own.Repeat();

        for (long number = 1; number <= 3; number++)
        {
            Assert.Equal([number], TakeAll());
            _own.OnCommitted(number);
        }

        Assert.Equal([4, 5], TakeAll());
    }

    [Fact]
    public void A_new_leader_gets_all_of_them_at_once()
    {
        Add(1, 2, 3);
        TakeAll();
        _own.Repeat();

        _own.TakeBackAll();

        Assert.Equal([1, 2, 3], TakeAll());
    }

    private void Add(params long[] numbers)
    {
        foreach (long number in numbers)
            _own.Add(new Proposal(number, EntryKind.Command, new byte[1]));
    }

    // Each message has one command.
    private List<long> TakeAll()
    {
        List<long> taken = [];
        while (_own.Take(mostBytes: 1) is { IsEmpty: false } message)
            taken.Add(message.Span[0].Token);
        return taken;
    }
}
