using Coordination.Raft;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>The leader's disk stands still, and the other two members commit without it.</summary>
public sealed class HeldProposalsTests
{
    private const int PayloadBytes = 1_000;
    private const int AtLimit = 3;
    private const int MostHeld = 5;

    private readonly List<(byte Replica, RaftOutput Output)> _told = [];
    private readonly RaftWorld _world = new(voters: 3, configure: config => config with
    {
        MostUnwrittenBytes = AtLimit * PayloadBytes,
        MostUncommittedEntries = MostHeld,
    });

    private long _token;

    public HeldProposalsTests()
    {
        _world[1].Step(RaftInput.Campaign.Instance);
        _world.Settle();
        (_world[1].IsDiskHeld, _world.Told) = (true, _told);
        Propose(AtLimit + 2);
    }

    private IEnumerable<long> Accepted => TokensOf<RaftOutput.Accepted>(accepted => accepted.Proposals);

    private IEnumerable<long> Refused => TokensOf<RaftOutput.Refused>(refused => refused.Proposals);

    [Fact]
    public void Proposals_past_the_limit_wait_for_the_disk_in_their_order()
    {
        Assert.Equal([1, 2, 3], Accepted);

        _world[1].Persist(1);
        Propose(1);
        Assert.Equal([1, 2, 3, 4, 5], Accepted);

        _world[1].Persist();
        Assert.Equal([1, 2, 3, 4, 5, 6], Accepted);
        Assert.Empty(Refused);
    }

    [Fact]
    public void More_than_may_wait_are_refused()
    {
        Propose(MostHeld - 1);

        Assert.Equal([AtLimit + MostHeld + 1], Refused);
    }

    [Fact]
    public void The_leader_still_hands_over_if_its_disk_hangs()
    {
        _world.Tick(3 * RaftConfig.DefaultElectionTicks);

        Assert.NotEqual(1, _world.Leader?.Id ?? 1);
        Assert.Equal([4, 5], Refused);
    }

    [Theory, InlineData(true), InlineData(false)]
    public void They_wait_for_both_the_disk_and_the_end_of_a_failed_handover(bool isDiskFirst)
    {
        _world[1].Step(new RaftInput.TransferLeadership(2));
        Action[] ends = [() => _world[1].Persist(), () => _world[1].Step(new RaftInput.PeerUnreachable(2))];

        ends[isDiskFirst ? 0 : 1]();
        Assert.Equal([1, 2, 3], Accepted);

        ends[isDiskFirst ? 1 : 0]();
        Assert.Equal([1, 2, 3, 4, 5], Accepted);
    }

    private void Propose(int count)
    {
        for (int i = 0; i < count; i++)
        {
            Proposal[] one = [new(++_token, EntryKind.Command, new byte[PayloadBytes])];
            _world[1].Step(new RaftInput.Propose(one));
            _world.Settle();
        }
    }

    private IEnumerable<long> TokensOf<T>(Func<T, ReadOnlyMemory<Proposal>> proposals) =>
        _told.Select(told => told.Output).OfType<T>()
            .SelectMany(output => proposals(output).ToArray()).Select(proposal => proposal.Token);
}
