using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

public sealed class RepeatedCommandsTests
{
    private readonly OwnCommands _own = new();

    [Fact]
    public void One_message_goes_first_and_twice_as_many_with_each_round()
    {
        Add([.. Enumerable.Range(1, 10).Select(number => (long)number)]);
        Assert.Equal(10, TakeAll().Count);

        _own.Repeat();

        long[][] rounds = [[1], [2, 3], [4, 5, 6, 7], [8, 9, 10]];
        foreach (long[] round in rounds)
        {
            Assert.Equal(round, TakeAll());
            Assert.Equal(round, round.Select(number => _own.OnCommitted(number).Number));
        }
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
            _own.Add(new Proposed(number, null, new byte[1]));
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
