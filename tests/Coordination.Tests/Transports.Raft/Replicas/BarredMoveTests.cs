using Coordination.Testing;
using Coordination.Testing.Contracts;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>If all disks hang for long, no session can move. The remote clients here get no receipts.</summary>
public sealed class BarredMoveTests
{
    private const int TimeoutMs = 40_000;
    private const int StallMs = 5 * TimeoutMs;

    private TimeSpan _latency;
    private bool _allowsReadOnly;

    [Theory, InlineData(3, TimeoutMs), InlineData(5, TimeoutMs), InlineData(3, 10_000), InlineData(5, 10_000)]
    public Task Writers_that_try_the_replicas_in_turn_get_their_sessions_back(int replicas, int timeoutMs) =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation, replicas);
        byte[] ids = [.. world.Replicas.Keys];
        CoordinationClient[] clients = await Task.WhenAll(
            ids.Select((_, first) => ConnectAsync(simulation, world, [.. ids[first..], .. ids[..first]], timeoutMs)));
        SessionId[] sessions = [.. clients.Select(static client => client.Session.Id)];

        Task writes = BeginStallAsync(clients);
        await world.PassAsync(StallMs - 1_000);
        _latency = TimeSpan.Zero;
        await world.PassAsync(TimeoutMs);

        await Assert.ThrowsAsync<SessionExpiredException>(() => writes); // Their leases have ended meanwhile.
        Assert.Equal(sessions, clients.Select(static client => client.Session.Id));
        await EndAsync(world, clients);
    });

    [Fact]
    public Task A_client_of_a_replica_that_dies_meanwhile_gets_its_session_back() =>
        Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation, replicas: 3);
        byte[] followers = [.. world.Replicas.Keys.Where(id => id != world.Leader)];
        CoordinationClient client = await ConnectAsync(simulation, world, followers);
        CoordinationClient writer = await world.ConnectAsync("writer", world.Leader);
        SessionId session = client.Session.Id;

        _ = BeginStallAsync(writer);
        await world.PassAsync(TimeoutMs);
        world.CutOff(followers[0]);
        await world.PassAsync(StallMs - TimeoutMs - 1_000);
        _latency = TimeSpan.Zero;
        await world.PassAsync(TimeoutMs);

        Assert.Equal((session, true), (client.Session.Id, client.Session.IsValid));
        await EndAsync(world, client, writer);
    });

    /// <summary>It is silent for 20 s before the stall, and the first 10 s of the stall count too.</summary>
    [Fact]
    public Task The_silence_of_a_dead_client_goes_on_afterwards() => Simulation.RunAsync(1, async simulation =>
    {
        MemberWorld world = await StartAsync(simulation, replicas: 3);
        CoordinationClient dead = await ConnectAsync(simulation, world, [world.Leader]);
        CoordinationClient writer = await world.ConnectAsync("writer", world.Leader);
        await dead.CreateAsync("/held", default, CreateMode.Ephemeral);
        await dead.DetachAsync();
        await world.PassAsync(TimeoutMs / 2);

        _ = BeginStallAsync(writer);
        await world.PassAsync(StallMs - 1_000);
        _latency = TimeSpan.Zero;

        await world.PassAsync(10_000);
        Assert.NotNull(await writer.TryGetAsync("/held"));
        await world.PassAsync(2_000);
        Assert.Null(await writer.TryGetAsync("/held"));
        await EndAsync(world, dead, writer);
    });

    [Theory, InlineData(1), InlineData(2_000)]
    public Task The_disk_of_one_follower_does_not_keep_a_dead_client(int writes) =>
        Simulation.RunAsync(1, async simulation =>
    {
        byte follower = 0;
        MemberWorld world = await StartAsync(simulation, replicas: 3, isSpared: id => id != follower);
        follower = (byte)((world.Leader % 3) + 1);
        CoordinationClient dead = await ConnectAsync(simulation, world, [follower]);
        CoordinationClient writer = await world.ConnectAsync("writer", world.Leader);
        await dead.CreateAsync("/held", default, CreateMode.Ephemeral);
        await dead.DetachAsync();

        await BeginStallAsync(writer);
        await world.WriteAsync(writes);
        await world.PassAsync(TimeoutMs + 10_000);

        Assert.Null(await writer.TryGetAsync("/held"));
        _latency = TimeSpan.Zero;
        await world.PassAsync(StallMs);
        await EndAsync(world, dead, writer);
    });

    [Fact]
    public Task A_replica_that_was_cut_off_with_an_open_write_ends_silent_readers() =>
        Simulation.RunAsync(1, async simulation =>
    {
        _allowsReadOnly = true;
        MemberWorld world = await StartAsync(simulation, replicas: 3);
        byte leader = world.Leader;
        CoordinationClient writer = await world.ConnectAsync("writer", leader);
        world.CutOff(leader);
        _ = writer.CreateAsync("/open").AsTask();
        await world.PassAsync(20_000);

        var reader = new BareConnection(simulation.TimeProvider);
        using ITransportConnection connection = world.TransportOf(leader).Open(reader);
        connection.Connect(new ConnectRequest(SessionId.None, default, 10_000, Zxid.None, AcceptsReadOnly: true));

        await world.PassAsync(9_000);
        Assert.Null(reader.Closed);
        await world.PassAsync(2_000);
        Assert.Equal(CloseReason.Disconnected, reader.Closed);
        await EndAsync(world, writer);
    });

    private static async Task<CoordinationClient> ConnectAsync(
        Simulation simulation, MemberWorld world, byte[] ids, int timeoutMs = TimeoutMs) =>
        await CoordinationClient.ConnectOverAnyAsync(
            [.. ids.Select(id => new SlowLink(world.TransportOf(id), simulation.TimeProvider, bytesPerSecond: 1e7))],
            new CoordinationClientOptions
            {
                SessionTimeout = TimeSpan.FromMilliseconds(timeoutMs),
                TimeProvider = simulation.TimeProvider,
                Random = simulation.Random,
            });

    private static async Task EndAsync(MemberWorld world, params CoordinationClient[] clients)
    {
        foreach (CoordinationClient client in clients)
            await client.DisposeAsync();
        await world.StopAllAsync();
    }

    private async Task<MemberWorld> StartAsync(Simulation simulation, int replicas, Predicate<byte>? isSpared = null)
    {
        var world = new MemberWorld(simulation)
        {
            SessionTimeout = TimeSpan.FromMilliseconds(TimeoutMs),
            AllowsReadOnly = _allowsReadOnly,
        };
        byte[] ids = [.. Enumerable.Range(1, replicas).Select(static id => (byte)id)];
        foreach (byte id in ids)
        {
            world.WritesOn =
                new DiskQueue(simulation.TimeProvider, () => isSpared?.Invoke(id) is true ? TimeSpan.Zero : _latency);
            world.Start(id, ids);
        }

        await world.PassAsync(5_000);
        return world;
    }

    private async Task BeginStallAsync(params CoordinationClient[] writers)
    {
        _latency = TimeSpan.FromMilliseconds(StallMs);
        await Task.WhenAll(writers.Select(static writer => writer.SetAsync("/", "new"u8.ToArray()).AsTask()));
    }
}
