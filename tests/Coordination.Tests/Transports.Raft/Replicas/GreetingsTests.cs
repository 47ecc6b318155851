using Coordination.Raft.Members;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Replica 1 has an empty directory, and is one of three founders.</summary>
public sealed class GreetingsTests
{
    private const int Patience = 20;

    private static readonly Guid OldId = new(7, 0, 0, new byte[8]);
    private static readonly Guid NewId = new(8, 0, 0, new byte[8]);

    private readonly Greetings _heard = new(Empty(1), MemberWorld.Peers(1, 2, 3));

    [Theory, InlineData(Patience - 1, false), InlineData(Patience, true)]
    public void The_agreement_of_a_silent_founder_ends(int rounds, bool hasEnded)
    {
        _heard.OnNewcomer(Empty(2), agrees: true);
        Pass(rounds);
        _heard.OnNewcomer(Empty(3), agrees: true);

        Assert.Equal(hasEnded ? [2] : [], _heard.Missing);
    }

    [Theory, InlineData(Patience - 1, 3, false), InlineData(Patience, 3, true), InlineData(1_000, 4, false)]
    public void A_cluster_is_gone_if_it_is_silent_and_all_its_members_are_replaced(int rounds, int size, bool isGone)
    {
        _heard.OnCluster(OldId, MembersOf(size, version: 1));
        Pass(rounds);

        _heard.OnNewcomer(Empty(2), agrees: true);
        _heard.OnNewcomer(Empty(3), agrees: true);

        Assert.Equal(isGone, _heard.Agrees([]));
    }

    [Theory, InlineData(Patience - 1, 7), InlineData(Patience, 1)]
    public void Another_cluster_takes_the_place_of_a_silent_one(int rounds, long version)
    {
        _heard.OnCluster(OldId, MembersOf(3, version: 7));
        Pass(rounds);

        _heard.OnCluster(NewId, MembersOf(3, version: 1));

        Assert.Equal(version, _heard.Cluster?.Version);
    }

    [Fact]
    public void Each_replica_that_discovery_names_gets_its_own_time_to_answer()
    {
        Pass(Patience + 1, 9);
        Assert.True(_heard.Agrees(MemberWorld.Peers(9)));

        Pass(Patience, 4, 9);
        Assert.False(_heard.Agrees(MemberWorld.Peers(4, 9)));

        Pass(1, 4, 9);
        Assert.True(_heard.Agrees(MemberWorld.Peers(4, 9)));
    }

    [Fact]
    public void A_named_replica_without_a_cluster_holds_nothing_up()
    {
        _heard.OnNewcomer(Empty(4), agrees: false);

        Assert.True(_heard.Agrees(MemberWorld.Peers(2, 3, 4)));
    }

    private static ReplicaIdentity Empty(byte id) => new(id, new Guid(id, 1, 0, new byte[8]), default);

    private static Membership MembersOf(int size, long version) => new(
        [
            .. Enumerable.Range(1, size)
                .Select(id => new Member((byte)id, new Guid(id, 0, 0, new byte[8]), MemberRoles.Voter, "")),
        ],
        version: version);

    private void Pass(int rounds, params byte[] found)
    {
        RaftPeer[] peers = MemberWorld.Peers(found);
        for (int round = 0; round < rounds; round++)
            _heard.OnRound(peers);
    }
}
