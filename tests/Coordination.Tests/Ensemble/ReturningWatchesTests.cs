using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Ensemble;

/// <summary>Third-party clients that arm their watches again, as many do at once when a replica has died.</summary>
public sealed class ReturningWatchesTests
{
    private static readonly ConnectionOrigin ThirdParty = new() { RemembersAnswers = false };

    private readonly RecordingLogger _log = new();
    private readonly EnsembleUnderTest _ensemble;
    private readonly ClientUnderTest _writer;
    private readonly ClientUnderTest _returning;
    private readonly Zxid _seen;

    public ReturningWatchesTests()
    {
        _ensemble = new EnsembleUnderTest(options =>
            (options.ReplayedAtOnce, options.Limits.Watches, options.LoggerFactory) = (10, 2, _log));
        _writer = _ensemble.Connect();
        _returning = _ensemble.Connect(origin: ThirdParty);
        _writer.Create("/kept");
        _seen = _writer.Create("/gone").Zxid;
        _writer.Delete("/gone");
        for (int i = 0; i < 200; i++)
            _writer.Create($"/{i}");
        _returning.Sink.Forget();
    }

    [Fact]
    public void Without_room_for_its_watches_a_client_is_disconnected_and_the_log_says_so()
    {
        _returning.Send(new SetWatchesRequest(_seen, ["/kept"], ["/a", "/b"], [], [], []));
        _ensemble.Pass(1_000);

        Assert.Equal([nameof(CloseReason.Disconnected)], _returning.Sink.Told);
        Assert.Equal(
            "Too many watches - max is 2. Clients refused: 1.",
            Assert.Single(_log.Lines, line => line.Id == EventIds.TooMany).Text);
    }

    [Fact]
    public void It_is_disconnected_too_if_others_take_the_room_while_it_is_caught_up_with()
    {
        _returning.Send(new SetWatchesRequest(_seen, ["/gone", "/kept"], [], [], [], []));
        _writer.TryExecute<ExistsRequest, ExistsResponse>(new("/a", Watch: true));
        _ensemble.Time.RunPosted();

        Assert.Equal([nameof(CloseReason.Disconnected)], _returning.Sink.Told);
    }

    [Fact]
    public void If_all_watched_znodes_exist_no_client_waits_for_the_log_of_changes()
    {
        _writer.Set("/kept", 1);

        _returning.Send(new SetWatchesRequest(_seen, ["/kept"], [], ["/kept"], [], []));
        Assert.Equal(1, _ensemble.Ensemble.WatchCount);

        _ensemble.Time.RunPosted();
        Assert.Equal(["NodeDataChanged /kept", "1 Ok"], _returning.Sink.Told);
    }
}
