using System.Text;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Tree.Reference.Scripts;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Members are changed by clients, as ZooKeeper's reconfig does it.</summary>
public sealed class ReconfigurationTests
{
    [Fact]
    public Task A_super_user_adds_and_removes_members_and_all_read_who_they_are() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await using CoordinationClient client = await ConnectSuperAsync(world);
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(1_000);

        string added = await ReconfigAsync(client, joining: "server.4=host4:1:2:participant;2181");
        Assert.Equal([1, 2, 3, 4], world.VotersOf(1));
        Assert.StartsWith(
            "server.1=host1:1:0:participant\nserver.2=host2:1:0:participant\nserver.3=host3:1:0:participant\n"
            + "server.4=host4:1:0:participant\nversion=",
            added);
        long version = Convert.ToInt64(added[(added.LastIndexOf('=') + 1)..], 16);

        string removed = await ReconfigAsync(client, leaving: "2,3", version: version);
        Assert.Equal([1, 4], world.VotersOf(1));
        await using CoordinationClient other = await world.ConnectAsync("b", 4);
        await other.SyncAsync("/");
        Assert.Equal(removed, Encoding.UTF8.GetString((await other.GetConfigAsync()).Data.Span));
        await world.StopAllAsync();
    });

    [Theory, InlineData(false), InlineData(true)]
    public Task Clients_read_the_members_only_if_they_may_change_them(bool isAllowed) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReconfiguration = isAllowed };
        await world.StartThreeAsync();
        await world.PassAsync(1_000);
        await using CoordinationClient client = await world.ConnectAsync("reader", world.Leader);

        string members = Encoding.UTF8.GetString((await client.GetConfigAsync()).Data.Span);

        Assert.Equal(isAllowed, members.Contains("server.3=", StringComparison.Ordinal));
        await world.StopAllAsync();
    });

    [Fact]
    public Task All_members_may_be_named_at_once() => Simulation.RunAsync(2, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await using CoordinationClient client = await ConnectSuperAsync(world);

        await ReconfigAsync(client, members: "server.1=host1:1:1\nserver.2=host2:1:1:observer\nversion=0");

        Assert.Equal([1], world.VotersOf(1));
        Assert.Equal([1, 2], world.Replicas[1].Members!.Members.ToArray().Select(member => member.Id));
        await world.StopAllAsync();
    });

    [Fact]
    public Task What_cannot_be_done_is_refused_with_ZooKeepers_codes() => Simulation.RunAsync(3, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await using CoordinationClient client = await ConnectSuperAsync(world);
        await using CoordinationClient anybody = await world.ConnectAsync("anybody", 1);

        await CheckRefusedAsync(ErrorCode.NoAuth, ReconfigAsync(anybody, leaving: "3"));
        await CheckRefusedAsync(ErrorCode.BadVersion, ReconfigAsync(client, leaving: "3", version: 99));
        await CheckRefusedAsync(ErrorCode.NewConfigNoQuorum, ReconfigAsync(client, joining: "server.4=host4:1:1"));
        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, joining: "server.x=host4:1:1"));
        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, joining: "server.4=nowhere"));
        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, leaving: "three"));
        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client));
        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, leaving: "2,3,1"));
        RequestRejectedException refused =
            await Assert.ThrowsAsync<RequestRejectedException>(() => ReconfigAsync(client, leaving: "2,3,1"));
        Assert.Contains("0 members would vote, and there must be from 1 to 7", refused.Message);
        string tooLong = new('h', 300);
        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, joining: $"server.3={tooLong}:1:1"));

        Assert.Equal([1, 2, 3], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_change_that_was_made_in_part_is_no_refusal() => Simulation.RunAsync(4, async simulation =>
    {
        const string Joining = "server.4=host4:1:1,server.3=moved3:1:1";
        MemberWorld world = await FoundAsync(simulation);
        await using CoordinationClient client = await ConnectSuperAsync(world);
        await world.StopAsync(3, isLost: true);
        world.Start(4, 1, 2, 3, 4);
        await world.PassAsync(5_000);

        // Replica 3 has a new directory, which shows only when 4 was added.
        Task<string> change = ReconfigAsync(client, joining: Joining);
        while (world.Replicas[1].Members?.Members.Length < 4)
            await world.PassAsync(1);
        world.Start(3, 1, 2, 3);
        await Assert.ThrowsAsync<OutcomeUnknownException>(() => change);
        Assert.Equal([1, 2, 3, 4], world.VotersOf(1));
        Assert.Contains(world.LogOf(1).Lines, line => line.Text.Contains("It has failed: Replica 3 is a member"));

        RequestRejectedException refused =
            await Assert.ThrowsAsync<RequestRejectedException>(() => ReconfigAsync(client, joining: Joining));
        Assert.Contains("another directory asks for its number", refused.Message);
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(3, "server.3=host3:1:1:observer", "3", "1,2", 3)]
    [InlineData(3, "server.3=host3:1:1,server.3=host3:1:1:observer", null, "1,2", 3)]
    [InlineData(1, "server.1=host1:1:1:observer,server.2=host2:1:1", null, "2", 2)]
    [InlineData(7, "server.8=host8:1:1", "7", "1,2,3,4,5,6,8", 7)]
    public Task Only_the_result_of_a_request_counts(
        byte founders, string joining, string? leaving, string voters, int memberCount) =>
        Simulation.RunAsync(5, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, founders);
        await using CoordinationClient client = await ConnectSuperAsync(world);
        world.Start((byte)(founders + 1), 1, (byte)(founders + 1));
        await world.PassAsync(1_000);

        await ReconfigAsync(client, joining, leaving);

        Assert.Equal(voters, string.Join(',', world.VotersOf(1)));
        Assert.Equal(memberCount, world.Replicas[1].Members?.Members.Length);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Nobody_leaves_if_an_observer_is_refused() => Simulation.RunAsync(8, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await using CoordinationClient client = await ConnectSuperAsync(world);
        world.Start(4, 1, 4);
        await world.AddAsync(4, MemberRoles.Learner, over: 1);
        await world.StopAsync(4, isLost: true);
        world.Start(4, 1, 4);
        await world.PassAsync(1_000);

        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, "server.4=moved4:1:1:observer", "3"));

        Assert.Equal([1, 2, 3], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task Nobody_leaves_if_a_voter_cannot_become_an_observer() => Simulation.RunAsync(8, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, 5);
        await world.StopAsync(4, isLost: true);
        world.Start(4, 1, 2, 3, 4, 5);
        await world.PassAsync(5_000);
        await using CoordinationClient client = await ConnectSuperAsync(world);

        await CheckRefusedAsync(ErrorCode.BadArguments, ReconfigAsync(client, "server.4=host4:1:1:observer", "5"));

        await world.PassAsync(2_000);
        Assert.Equal([1, 2, 3, 4, 5], world.VotersOf(1));
        await world.StopAllAsync();
    });

    /// <summary>The new directory of replica 4 shows at about the time of the request, and no change commits.</summary>
    [Theory, InlineData(0), InlineData(20), InlineData(200)]
    public Task A_change_that_may_still_be_committed_is_no_refusal(int delayMs) =>
        Simulation.RunAsync(8, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, 5);
        await world.StopAsync(4, isLost: true);
        await world.PassAsync(5_000);
        await using CoordinationClient client = await ConnectSuperAsync(world);
        world.Network.Loses = static (_, message) => message is PeerMessage.Core { Message: AppendRequest append }
            && append.Entries.ToArray().Any(entry => entry.Kind == EntryKind.Members);

        Task<string> change = ReconfigAsync(client, "server.4=host4:1:1:observer", "5");
        await world.PassAsync(delayMs);
        world.Start(4, 1, 2, 3, 4, 5);
        CoordinationException error = await Assert.ThrowsAnyAsync<CoordinationException>(() => change);
        world.Network.Loses = static (_, _) => false;
        await world.PassAsync(5_000);

        Assert.True(error is OutcomeUnknownException || world.VotersOf(1).Length == 5, error.Message);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Dead_members_leave_before_one_that_the_majority_needs() => Simulation.RunAsync(6, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation, 5);
        await world.StopAsync(4);
        await world.StopAsync(5);
        await world.PassAsync(2_000);
        await using CoordinationClient client = await ConnectSuperAsync(world);

        await ReconfigAsync(client, leaving: "3,4,5");

        Assert.Equal([1, 2], world.VotersOf(1));
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_member_that_was_asked_leaves_last() => Simulation.RunAsync(7, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await using CoordinationClient client = await ConnectSuperAsync(world);

        await Assert.ThrowsAnyAsync<CoordinationException>(() => ReconfigAsync(client, leaving: "1,2"));

        await world.PassAsync(2_000);
        Assert.Equal([3], world.VotersOf(3));
        await world.StopAllAsync();
    });

    [Theory, InlineData(10), InlineData(40)]
    public Task A_change_that_takes_long_logs_why(int timeoutSeconds) => Simulation.RunAsync(8, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            AllowsReconfiguration = true,
            SessionTimeout = TimeSpan.FromSeconds(timeoutSeconds),
        };
        await world.StartThreeAsync();
        await world.StopAsync(3);
        await using CoordinationClient client = await ConnectSuperAsync(world);

        await Assert.ThrowsAsync<OutcomeUnknownException>(() => ReconfigAsync(client, leaving: "2"));

        Assert.Contains("Too few of the other", Assert.Single(world.LogOf(1).Lines, line => line.Id == 5027).Text);
        await world.StopAllAsync();
    });

    [Fact]
    public Task Published_members_stay_right_after_the_option_is_turned_off() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await FoundAsync(simulation);
        await world.StopAllAsync();
        world.AllowsReconfiguration = false;
        await world.StartThreeAsync();

        await world.RemoveAsync(3);
        await world.PassAsync(2_000);

        await using CoordinationClient client = await ConnectSuperAsync(world);
        Assert.DoesNotContain("server.3=", Encoding.UTF8.GetString((await client.GetConfigAsync()).Data.Span));
        await CheckRefusedAsync(ErrorCode.ReconfigDisabled, ReconfigAsync(client, leaving: "2"));
        await world.StopAllAsync();
    });

    private static async Task<MemberWorld> FoundAsync(Simulation simulation, byte count = 3)
    {
        var world = new MemberWorld(simulation) { AllowsReconfiguration = true };
        byte[] ids = [.. Enumerable.Sequence<byte>(1, count, 1)];
        foreach (byte id in ids)
            world.Start(id, ids);
        await world.PassAsync(5_000);
        return world;
    }

    private static async Task<CoordinationClient> ConnectSuperAsync(MemberWorld world)
    {
        CoordinationClient client = await world.ConnectAsync("super", 1);
        await client.AddAuthAsync("digest", Encoding.UTF8.GetBytes("super:s"));
        return client;
    }

    private static async Task<string> ReconfigAsync(
        CoordinationClient client, string? joining = null, string? leaving = null, string? members = null,
        long version = -1)
    {
        ZNode config = await client.ReconfigAsync(new ReconfigRequest(joining, leaving, members, version));
        return Encoding.UTF8.GetString(config.Data.Span);
    }

    private static async Task CheckRefusedAsync(ErrorCode code, Task<string> change) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<RequestRejectedException>(() => change)).Code);
}
