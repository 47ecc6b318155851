using Coordination.Recipes.Caching;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>
/// What is read of many znodes at a time may be longer than one answer can be: it is read in parts, and nobody notices.
/// </summary>
public sealed class PartedAnswerTests
{
    private const int Znodes = 30;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Children_with_their_data_may_be_longer_than_client_or_server_takes(bool isLimitOfClient)
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxBufferedBytes = 1 << 20);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            world.Transport(o => o.MaxAnswerBytes = isLimitOfClient ? 250_000 : o.MaxAnswerBytes), TcpWorld.Patient);
        await client.CreateAsync("/p");
        for (int i = 0; i < Znodes; i++)
            await client.CreateAsync($"/p/{i:D2}", new byte[100_000]);

        IReadOnlyList<ZNode> children = await client.GetChildrenWithDataAsync("/p");
        await using ZnodeCache cache = await client.CacheAsync("/p", cancellationToken: Stop);

        Assert.Equal(Enumerable.Range(0, Znodes).Select(i => $"/p/{i:D2}"), children.Select(child => child.Path.Value));
        Assert.Equal(1 + Znodes, cache.Current.Count);
        Assert.Equal(1, world.Server.Counters.Handshakes);
    }

    [Fact]
    public async Task A_stream_begins_with_all_that_exists_however_long_the_lists_are_together()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(world.Transport(o => o.MaxAnswerBytes = 2_000));
        for (int i = 0; i < Znodes; i++)
        {
            await client.EnsurePathAsync($"/p/{i:D2}");
            for (int j = 0; j < 10; j++)
                await client.CreateAsync($"/p/{i:D2}/{new string('x', 40)}{j}");
        }

        int existing = 0;
        var all = new WatchOptions { Recursive = true, IncludeExisting = true };
        await foreach (WatchEvent change in client.WatchAsync("/p", all, Stop))
        {
            if (change.Type == WatchEventType.Synced)
                break;
            existing += change.Type == WatchEventType.Existing ? 1 : 0;
        }

        Assert.Equal(1 + Znodes + (10 * Znodes), existing);
    }

    [Fact]
    public async Task An_event_that_is_longer_than_an_answer_may_be_is_told()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient writer = await world.ConnectAsync();
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(world.Transport(o => o.MaxAnswerBytes = 1_024), TcpWorld.Patient);
        await using IAsyncEnumerator<WatchEvent> changes =
            client.WatchAsync("/", new WatchOptions { Recursive = true }).GetAsyncEnumerator(Stop);
        Assert.True(await changes.MoveNextAsync());

        ZPath created = await writer.CreateAsync("/" + new string('x', 5_000));

        Assert.True(await changes.MoveNextAsync());
        Assert.Equal(created, changes.Current.Path);
        Assert.Equal(2, world.Server.Counters.Handshakes);
    }
}
