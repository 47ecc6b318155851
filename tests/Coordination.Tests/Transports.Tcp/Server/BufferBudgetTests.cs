using System.Net;
using System.Security.Cryptography.X509Certificates;
using Coordination.Requests;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp.Tls;
using Coordination.Transports.Tcp;
using Coordination.Transports.Tcp.Server;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class BufferBudgetTests
{
    private const int Free = BufferBudget.FreeBytes;

    private static readonly SetDataRequest LargeWrite = new("/", new byte[1_000_000], -1);

    [Fact]
    public void A_connection_may_grow_until_the_others_have_the_limit()
    {
        var budget = new BufferBudget(100);
        (long one, long other) = (0, 0);

        Assert.True(budget.TryCount(ref one, Free + 99) && budget.TryCount(ref other, Free + 100));
        Assert.False(budget.TryCount(ref one, Free + 100));
        Assert.True(budget.TryCount(ref one, Free + 1) && budget.TryCount(ref one, 0));
        Assert.True(budget.TryCount(ref one, Free));
        Assert.Equal(100, budget.Bytes);
    }

    [Theory, InlineData(true, true), InlineData(true, false), InlineData(false, true), InlineData(false, false)]
    public async Task Without_room_a_large_frame_closes_only_its_connection(bool writes, bool usesOwnThreads)
    {
        using var logged = new SemaphoreSlim(0);
        RecordingLogger log = ReleaseWhenFull(logged);
        await using TcpWorld world = TcpWorld.Start(
            o => (o.MaxTotalBufferedBytes, o.UsesOwnThreads, o.LoggerFactory) = (1, usesOwnThreads, log));
        await using RawClient large = await RawClient.OpenAsync(world.Server.EndPoint);
        await using RawClient small = await RawClient.OpenAsync(world.Server.EndPoint);
        await large.RequestAsync(1, LargeWrite);
        Assert.Equal(ErrorCode.Ok, (await large.ReadHeaderAsync()).Code);
        long others = 0;
        world.Server.Buffers.TryCount(ref others, Free + 1);

        Exception? broken = await Record.ExceptionAsync(async () =>
        {
            await (writes ? large.RequestAsync(2, LargeWrite) : large.RequestAsync(2, new GetDataRequest("/")));
            Assert.Null(await large.ReadFrameAsync());
        });

        Assert.True(broken is null or IOException, broken?.Message);
        await logged.WaitAsync(TestContext.Current.CancellationToken);
        await small.RequestAsync(1, new ExistsRequest("/"));
        Assert.Equal(ErrorCode.Ok, (await small.ReadHeaderAsync()).Code);
        await world.Server.DisposeAsync();
        Assert.Equal(others, world.Server.Buffers.Bytes);
    }

    [Theory, InlineData(true), InlineData(false)]
    public async Task The_session_stays_and_gets_its_answer_once_there_is_room(bool hasTls)
    {
        using var authority = new TestAuthority();
        using X509Certificate2 certificate = authority.Issue("CN=server", IPAddress.Loopback);
        using var logged = new SemaphoreSlim(0);
        await using TcpWorld world = TcpWorld.Start(options =>
        {
            options.MaxTotalBufferedBytes = 1;
            options.LoggerFactory = ReleaseWhenFull(logged);
            options.Tls = hasTls ? new TlsServerOptions { Certificate = () => certificate } : null;
        });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            world.Transport(o => o.Tls = hasTls ? new() { Authorities = () => authority.Authorities } : null),
            new() { SessionTimeout = TimeSpan.FromSeconds(40) });
        await client.CreateAsync("/own", LargeWrite.Data, CreateMode.Ephemeral);
        long others = 0;
        world.Server.Buffers.TryCount(ref others, Free + 1);

        Task<Exception?> cut = Record.ExceptionAsync(async () => await client.GetAsync("/own")).AsTask();
        await logged.WaitAsync(TestContext.Current.CancellationToken);
        world.Server.Buffers.TryCount(ref others, 0);

        Assert.True(await cut is null or CoordinationException { Code: ErrorCode.ConnectionLoss });
        Assert.Equal(client.Session.Id, (await client.GetAsync("/own")).Stat.EphemeralOwner);
    }

    private static RecordingLogger ReleaseWhenFull(SemaphoreSlim logged) =>
        new() { Told = id => _ = id == EventIds.BuffersFull ? logged.Release() : 0 };
}
