using System.Collections;
using Coordination.Ensemble;
using Coordination.Requests;

namespace Coordination.Tests.Ensemble;

/// <summary>The application fills the heap for a moment. That costs a connection, and no more.</summary>
public sealed class FullHeapTests
{
    private const int Outstanding = 2;

    private readonly RecordingLogger _logger = new();
    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _client;

    public FullHeapTests()
    {
        _ensemble = EnsembleUnderTest.Delayed(
            options => (options.LoggerFactory, options.Limits.Outstanding) = (_logger, Outstanding));
        _client = _ensemble.Connect();
        Commit();
        _client.Sink.Forget();
    }

    [Theory, InlineData(1), InlineData(Outstanding)] // With the second, the write is parked first.
    public void No_write_takes_effect_after_one_that_has_broken_off(int before)
    {
        for (int i = 0; i < before; i++)
            _client.Send(Set());
        _ensemble.Log.WithoutMemory = 1;
        _client.Send(Set());
        _client.Send(Set());
        Commit();
        Assert.Equal("Disconnected", _client.Sink.Told[^1]);

        ClientUnderTest again = _ensemble.Reconnect(_client);
        Commit();
        Assert.Equal(before, Assert.IsType<ExistsResponse>(again.Call(new ExistsRequest("/")).Body).Stat.Version);
    }

    [Fact]
    public void A_request_that_has_waited_for_a_commit_does_not_end_the_ensemble()
    {
        _client.Send(Set());
        _client.Send(new SyncRequest("/"));
        _ensemble.Log.WithoutMemory = 1;

        Commit();

        Assert.Equal(["1 Ok", "Disconnected"], _client.Sink.Told);
        Assert.Null(_ensemble.Ensemble.Failure);
    }

    [Fact]
    public void A_handshake_is_closed_and_the_log_says_why()
    {
        _ensemble.Log.WithoutMemory = 1;

        ClientUnderTest other = _ensemble.Connect();
        _ensemble.Pass(1_000);

        Assert.Equal(["Disconnected"], other.Sink.Told);
        Assert.EndsWith(
            "the heap is full. Clients disconnected: 1.",
            Assert.Single(_logger.Lines, line => line.Id == EventIds.FullHeap).Text,
            StringComparison.Ordinal);
    }

    [Theory, InlineData(0), InlineData(1)]
    public void A_replay_that_breaks_off_makes_way_for_the_next(int turnsBefore)
    {
        var ensemble = new EnsembleUnderTest(options => (options.ReplayedAtOnce, options.CaughtUpAtOnce) = (10, 1));
        (ClientUnderTest first, ClientUnderTest second) = (ensemble.Connect(), ensemble.Connect());
        ClientUnderTest writer = ensemble.Connect();
        Zxid seen = ensemble.Ensemble.LastZxid;
        for (int i = 0; i < 50; i++)
            writer.Set("/");
        var paths = new RootAlone();
        first.Send(new SetWatchesRequest(seen, [], [], [], paths, []));
        second.Send(new SetWatchesRequest(seen, [], [], [], ["/"], []));
        for (int i = 0; i < turnsBefore; i++)
            Assert.True(ensemble.Time.RunOne());

        paths.LacksMemory = true;
        ensemble.Time.RunPosted();

        Assert.Equal(["connected", "Disconnected"], first.Sink.Told);
        Assert.Equal(50, second.Sink.Events.Count);
    }

    private static SetDataRequest Set() => new("/", default, -1);

    private void Commit() => _ensemble.Log.Commit(_ensemble.Ensemble);

    private sealed class RootAlone : IReadOnlyList<ZPath>
    {
        public bool LacksMemory { get; set; }

        public int Count => 1;

        public ZPath this[int index] => LacksMemory ? throw new InsufficientMemoryException() : ZPath.Root;

        public IEnumerator<ZPath> GetEnumerator() => Enumerable.Repeat(this[0], Count).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
