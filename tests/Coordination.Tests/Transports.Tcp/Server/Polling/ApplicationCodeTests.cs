using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Work;

namespace Coordination.Tests.Transports.Tcp.Server.Polling;

/// <summary>Code of the application may block, so the threads that many clients share do not run it.</summary>
public sealed class ApplicationCodeTests
{
    // On average two for each of the threads.
    private static readonly int Clients = Environment.ProcessorCount + 1;

    [Fact]
    public async Task Whoever_disposes_a_server_goes_on_elsewhere()
    {
        await using TcpWorld world = Start();
        List<RawClient> clients = await OpenAsync(world);

        Assert.False(await IsOnSharedThreadAfterDisposingAsync(world.Server));

        await CloseAsync(clients);
    }

    [Fact]
    public async Task On_the_pool_a_logger_that_blocks_does_not_hold_its_connection()
    {
        using var logger = new HeldLogger(4013); // MalformedFrame
        await using TcpWorld world = TcpWorld.Start(o => (o.UsesOwnThreads, o.LoggerFactory) = (false, logger));
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);

        await client.SendAsync(new byte[] { 255, 255, 255, 255 });
        await logger.IsHeld;

        Assert.Null(await client.ReadFrameAsync());
        logger.Release();
    }

    [Fact]
    public async Task A_logger_that_blocks_keeps_no_client_waiting()
    {
        using var logger = new HeldLogger(4013); // MalformedFrame
        await using TcpWorld world = Start(logger);
        List<RawClient> clients = await OpenAsync(world);
        await clients[0].SendAsync(new byte[] { 255, 255, 255, 255 });
        await logger.IsHeld;

        foreach (RawClient client in clients.Skip(1))
        {
            await client.RequestAsync(SpecialXid.Ping, new PingRequest());
            Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
        }

        logger.Release();
        await CloseAsync(clients);
    }

    private static TcpWorld Start(HeldLogger? logger = null) => TcpWorld.Start(
        options =>
        {
            options.UsesOwnThreads = true;
            if (logger is not null)
                options.LoggerFactory = logger;
        },
        options => options.Limits.ConnectionsPerAddress = 0);

    private static async Task<List<RawClient>> OpenAsync(TcpWorld world)
    {
        var clients = new List<RawClient>();
        while (clients.Count < Clients)
            clients.Add(await RawClient.OpenAsync(world.Server.EndPoint));
        return clients;
    }

    private static async Task CloseAsync(List<RawClient> clients)
    {
        foreach (RawClient client in clients)
            await client.DisposeAsync();
    }

    // Goes on where the server ends, and not where the test runs.
    private static async Task<bool> IsOnSharedThreadAfterDisposingAsync(IAsyncDisposable server)
    {
        await server.DisposeAsync().ConfigureAwait(false);
        return SharedThread.IsCurrent;
    }
}
