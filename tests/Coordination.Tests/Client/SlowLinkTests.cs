using Coordination.Internal;
using Coordination.Recipes.Caching;
using Coordination.Testing;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Work;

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
    public Task So_does_a_burst_of_short_answers() => RunAsync(1, 10_000, 100_000, static (reader, _) =>
        Task.WhenAll(Enumerable.Range(0, 200).Select(_ => reader.GetAsync("/large/0").AsTask())));

    [Theory, InlineData(true), InlineData(false)]
    public Task The_new_connection_does_not_go_to_a_server_that_may_be_dead(bool isOneTransport) =>
        Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        ITransport[] servers = [new SlowLink(ensemble.Transport, time, Megabyte), new ScriptedTransport()];
        await using CoordinationClient reader = await CoordinationClient.ConnectOverAnyAsync(
            isOneTransport ? [new InTurn(servers)] : servers,
            new() { TimeProvider = time, Random = simulation.Random });
        ICoordinationSession session = reader.Session;
        await reader.SetAsync("/", new byte[Megabyte]);

        await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => reader.GetAsync("/").AsTask()));

        Assert.True(session.IsValid);
    });

    [Theory, InlineData(2), InlineData(4), InlineData(6)]
    public Task A_server_that_dies_during_a_burst_is_left(int seconds) => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        var dying = new SlowLink(ensemble.Transport, time, Megabyte);
        await using CoordinationClient reader = await CoordinationClient.ConnectOverAnyAsync(
            [dying, ensemble.Transport], new() { TimeProvider = time, Random = simulation.Random });
        ICoordinationSession session = reader.Session;
        await reader.SetAsync("/", new byte[Megabyte]);
        Task burst = Task.WhenAll(Enumerable.Range(0, 20).Select(_ => reader.GetAsync("/").AsTask()));

        await time.DelayAsync(TimeSpan.FromSeconds(seconds));
        dying.IsDead = true;

        await burst;
        Assert.True(session.IsValid);
    });

    [Fact]
    public Task A_watch_that_has_missed_events_needs_no_list_of_children() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble =
            InMemoryEnsemble.Start(new() { TimeProvider = time, Limits = { LoggedChanges = 0 } });
        var options = new CoordinationClientOptions { TimeProvider = time, Random = simulation.Random };
        await using CoordinationClient writer = await CoordinationClient.ConnectAsync(ensemble.Transport, options);
        for (int i = 0; i < 100; i++)
            await writer.EnsurePathAsync($"/large/{i}{new string('a', 10_000)}");
        var link = new BreakableTransport(new SlowLink(ensemble.Transport, time, 50_000), isReplayed: true);
        await using CoordinationClient reader = await CoordinationClient.ConnectAsync(link, options);
        await using IAsyncEnumerator<WatchEvent> events =
            reader.WatchAsync("/large", new WatchOptions { Recursive = true }).GetAsyncEnumerator();
        await events.MoveNextAsync();

        link.Break();
        await writer.CreateAsync("/large/missed");

        Assert.True(await events.MoveNextAsync());
        Assert.Equal((WatchEventType.Changed, "/large"), (events.Current.Type, events.Current.Path.Value));
    });

    [Fact]
    public Task A_subtree_is_listed_although_one_batch_takes_too_long() =>
        FarClient.RunAsync(50_000, latency: TimeSpan.Zero, static async (writer, reader, _) =>
    {
        for (int i = 0; i < 100; i++)
            await writer.EnsurePathAsync($"/large/{i}/{new string('a', 10_000)}");

        int existing = await reader.WatchAsync("/large", new WatchOptions { Recursive = true, IncludeExisting = true })
            .TakeWhile(static change => change.Type != WatchEventType.Synced)
            .CountAsync(static change => change.Type == WatchEventType.Existing);

        Assert.Equal(201, existing);
    });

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
    public Task A_group_is_watched() => RunAsync(200, 200_000, Megabyte, static async (reader, _) =>
        Assert.Equal(200, (await reader.Group("/large").WatchAsync().FirstAsync()).Members.Count));

    [Fact]
    public Task Children_are_read_with_their_data() => RunAsync(200, 200_000, Megabyte, static async (reader, link) =>
    {
        IReadOnlyList<ZNode> children = await reader.GetChildrenWithDataAsync("/large");

        Assert.Equal((200, 4), (children.Count, link.Connections));
    });

    private static Task RunAsync(
        int znodes, int bytes, int bytesPerSecond, Func<CoordinationClient, SlowLink, Task> read) =>
        FarClient.RunAsync(bytesPerSecond, latency: TimeSpan.Zero, async (writer, reader, link) =>
    {
        await writer.CreateAsync("/large");
        for (int i = 0; i < znodes; i++)
            await writer.CreateAsync($"/large/{i}", new byte[bytes]);
        ICoordinationSession session = reader.Session;

        await read(reader, link);

        Assert.True(session.IsValid);
    });

    private sealed class InTurn(ITransport[] servers) : ITransport, IRotatingTransport
    {
        private int _next;

        public ITransportConnection Open(IConnectionSink sink) => servers[_next++ % servers.Length].Open(sink);

        public void Stay() => _next--;
    }
}
