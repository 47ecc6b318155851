using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Watches;
using Coordination.Requests;
using static Coordination.Tests.Tree.Orderer;

namespace Coordination.Tests.Ensemble;

/// <summary>A session that watches has a write answered at once, unless an event must come before the answer.</summary>
public sealed class OwnEventsTests
{
    private static readonly SetDataRequest Unwatched = new("/q", default, -1);
    private static readonly CreateRequest Numbered = NewCreate("/q/n") with { Mode = CreateMode.EphemeralSequential };

    private readonly EnsembleUnderTest _ensemble = new();
    private readonly ClientUnderTest _client;

    public OwnEventsTests()
    {
        _client = _ensemble.Connect();
        _client.Create("/q");
        _client.Create("/config");
        _client.Call(new AddWatchRequest("/config", AddWatchMode.PersistentRecursive));
    }

    [Theory, InlineData("/q", true), InlineData("/config", false), InlineData("/config/a/b", false)]
    public void Only_a_write_of_a_watched_znode_waits(string path, bool isAtOnce)
    {
        Assert.Equal(isAtOnce, _client.TryExecute<SetDataRequest, SetDataResponse>(new(path, default, -1)).HasValue);
        Assert.Equal(isAtOnce, _client.TryExecute<DeleteRequest, EmptyResponse>(new(path, -1)).HasValue);
        Assert.Equal(isAtOnce, _client.TryExecute<CreateRequest, CreateResponse>(NewCreate(path)).HasValue);
        Assert.Equal(isAtOnce, TryCommit(new CheckVersionRequest("/config", -1), Unwatched with { Path = path }));
    }

    [Fact]
    public void The_watch_of_another_session_fires_and_lets_nothing_wait()
    {
        ClientUnderTest other = _ensemble.Connect();
        other.Call(new GetDataRequest("/q", Watch: true));

        Assert.NotNull(_client.TryExecute<SetDataRequest, SetDataResponse>(Unwatched));
        _ensemble.Pass(10);

        Assert.Equal("NodeDataChanged /q", other.Sink.Told[^1]);
    }

    [Fact]
    public void A_sequential_create_waits_if_its_coming_name_is_watched()
    {
        _client.Call(new ExistsRequest("/q/n0000000001", Watch: true));

        Assert.False(TryCommit(Numbered, Numbered));
        Assert.NotNull(_client.TryExecute<CreateRequest, CreateResponse>(Numbered));
        Assert.Null(_client.TryExecute<CreateRequest, CreateResponse>(Numbered));
    }

    [Theory, InlineData(OwnEvents.MostOperations, true), InlineData(OwnEvents.MostOperations + 1, false)]
    public void A_long_multi_waits(int operations, bool isAtOnce) =>
        Assert.Equal(isAtOnce, TryCommit([.. Enumerable.Repeat<IRequest>(Unwatched, operations)]));

    [Fact]
    public void A_loop_of_writes_gives_up_its_thread_now_and_then() =>
        Assert.Equal(3, Enumerable.Range(0, 3 * EnsembleConnection.WritesPerYield).Count(_ => !TryCommit(Unwatched)));

    private bool TryCommit(params IRequest[] operations) =>
        _client.TryExecute<MultiRequest, MultiResponse>(new(operations)).HasValue;
}
