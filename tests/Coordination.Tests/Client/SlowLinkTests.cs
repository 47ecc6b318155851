using Coordination.Recipes.Caching;
using Coordination.Testing;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Transports.InMemory;

namespace Coordination.Tests.Client;

/// <summary>Large answers over a slow network. The session has a time-out of 10 s, and stays in every case.</summary>
public sealed class SlowLinkTests
{
    private const int Megabyte = 1_000_000;

    [Fact]
    public Task An_answer_that_keeps_coming_may_take_six_seconds() =>
        RunAsync(1, Megabyte, Megabyte / 6, static async (reader, link) =>
    {
        ZNode znode = await reader.GetAsync("/large/0");

        Assert.Equal((Megabyte, 1), (znode.Data.Length, link.Connections));
    });

    [Theory, InlineData(2, Megabyte / 6), InlineData(100, 5 * Megabyte)]
    public Task A_burst_that_outlasts_the_session_goes_on_with_new_connections(int gets, int bytesPerSecond) =>
        RunAsync(1, Megabyte, bytesPerSecond, (reader, _) =>
            Task.WhenAll(Enumerable.Range(0, gets).Select(_ => reader.GetAsync("/large/0").AsTask())));

    [Fact]
    public Task An_answer_that_would_cost_the_session_is_given_up() =>
        RunAsync(1, Megabyte, Megabyte / 12, static async (reader, _) =>
    {
        CoordinationException error =
            await Assert.ThrowsAnyAsync<CoordinationException>(async () => await reader.GetAsync("/large/0"));

        Assert.Equal(ErrorCode.ConnectionLoss, error.Code);
    });

    [Theory]
    [InlineData(2_000, 40_000, 5 * Megabyte, 1)]
    [InlineData(2_000, 20_000, Megabyte, 1)]
    [InlineData(200, 100_000, Megabyte, 3)]
    [InlineData(200, 20_000, 100_000, 9)]
    [InlineData(15, Megabyte, Megabyte, 4)]
    [InlineData(200, 200_000, Megabyte, 5)] // The second batch is sent once more before it is given up.
    public Task A_cache_is_filled(int znodes, int bytes, int bytesPerSecond, int mostConnections) =>
        RunAsync(znodes, bytes, bytesPerSecond, async (reader, link) =>
    {
        await using ZnodeCache cache = await reader.CacheAsync("/large", cancellationToken: reader.Session.Lost);

        Assert.Equal(znodes + 1, cache.Current.Count);
        Assert.InRange(link.Connections, 1, mostConnections);
    });

    [Fact]
    public Task Children_are_read_with_their_data() => RunAsync(200, 200_000, Megabyte, static async (reader, link) =>
    {
        IReadOnlyList<ZNode> children = await reader.GetChildrenWithDataAsync("/large");

        Assert.Equal((200, 4), (children.Count, link.Connections));
    });

    private static Task RunAsync(
        int znodes, int bytes, int bytesPerSecond, Func<CoordinationClient, SlowLink, Task> read) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        await using CoordinationClient writer = await ConnectAsync(ensemble.Transport);
        await writer.CreateAsync("/large");
        for (int i = 0; i < znodes; i++)
            await writer.CreateAsync($"/large/{i}", new byte[bytes]);
        var link = new SlowLink(ensemble.Transport, time, bytesPerSecond);
        await using CoordinationClient reader = await ConnectAsync(link);
        ICoordinationSession session = reader.Session;

        await read(reader, link);

        Assert.True(session.IsValid);

        ValueTask<CoordinationClient> ConnectAsync(ITransport transport) => CoordinationClient.ConnectAsync(
            transport, new CoordinationClientOptions { TimeProvider = time, Random = simulation.Random });
    });
}
