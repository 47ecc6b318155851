using Coordination.Ensemble;
using Coordination.Requests;

namespace Coordination.Tests.Ensemble;

/// <summary>A log without room never answers a third-party client with ThrottledOp: kazoo does not know it.</summary>
public sealed class ThirdPartyOverloadTests
{
    private readonly RecordingLogger _logger = new();
    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _client;

    public ThirdPartyOverloadTests()
    {
        _ensemble = EnsembleUnderTest.Delayed(options => options.LoggerFactory = _logger);
        _client = _ensemble.Connect(origin: new ConnectionOrigin { RemembersAnswers = false });
        Log.Commit(Ensemble);
        _client.Sink.Forget();
    }

    private DelayedLog Log => _ensemble.Log;

    private CoordinationEnsemble Ensemble => _ensemble.Ensemble;

    [Fact]
    public void A_busy_log_disconnects_a_third_party_writer_which_loses_only_its_last_writes()
    {
        _client.Send(Create("/a"));
        Log.IsBusy = true;
        _client.Send(Create("/b"));
        Log.IsBusy = false;
        _client.Send(Create("/c"));
        Log.Commit(Ensemble);
        Assert.Equal(["Disconnected"], _client.Sink.Told);

        ClientUnderTest again = _ensemble.Reconnect(_client);
        Log.Commit(Ensemble);
        again.Call(new ExistsRequest("/a"));
        again.Call(new ExistsRequest("/b"));
        again.Call(new ExistsRequest("/c"));
        Assert.Equal(["connected", "1 Ok", "2 NoNode", "3 NoNode"], again.Sink.Told);
    }

    [Fact]
    public void The_log_says_how_many_writers_were_disconnected()
    {
        Log.IsBusy = true;
        _client.Send(Create("/a"));

        _ensemble.Pass(1_000);

        Assert.EndsWith(
            "Clients disconnected: 1.",
            Assert.Single(_logger.Lines, line => line.Id == EventIds.Overloaded).Text,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_busy_log_does_not_disturb_a_third_party_reader()
    {
        Log.IsBusy = true;

        _client.Call(new ExistsRequest("/"));

        Assert.Equal(["1 Ok"], _client.Sink.Told);
    }

    [Fact]
    public void A_write_that_the_log_refuses_later_disconnects_a_third_party_client()
    {
        _client.Send(Create("/a"));

        Log.Refuse(Ensemble);

        Assert.Equal(["Disconnected"], _client.Sink.Told);
        Assert.Equal(1, Ensemble.SessionCount);
    }

    [Fact]
    public void A_sync_that_the_log_refuses_disconnects_a_third_party_client()
    {
        _client.Send(new SyncRequest("/"));

        Log.RefuseSync(Ensemble);

        Assert.Equal(["Disconnected"], _client.Sink.Told);
    }

    private static CreateRequest Create(string path) => new(path, default, Acl.Open, CreateMode.Persistent);
}
