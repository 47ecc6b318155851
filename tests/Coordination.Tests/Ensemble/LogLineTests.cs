using Coordination.Ensemble;
using Coordination.Requests;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Ensemble;

public class LogLineTests
{
    private readonly RecordingLogger _logger = new();
    private readonly EnsembleUnderTest _ensemble;

    public LogLineTests() => _ensemble = new EnsembleUnderTest(options => options.LoggerFactory = _logger);

    [Fact]
    public void A_session_that_expires_is_logged_with_its_time_out()
    {
        ClientUnderTest client = _ensemble.Connect(timeoutMs: 1_000);
        SessionId session = client.Session;

        _ensemble.Pass(1_300);

        string text = $"Session {session} was not heard from for 1000 ms and is proposed to expire.";
        Assert.Contains((LogLevel.Information, EventIds.SessionSilent, text), _logger.Lines);
    }

    [Fact]
    public void The_failure_of_a_replica_is_left_to_the_replica()
    {
        var ensemble = new EnsembleUnderTest(
            options => (options.LoggerFactory, options.BeginsSuspended) = (_logger, true));

        ensemble.Ensemble.Fail(new IOException("The disk is full."));

        Assert.Equal(
            LogLevel.Debug, Assert.Single(_logger.Lines, static line => line.Id == EventIds.EnsembleFailed).Level);
    }

    [Fact]
    public void A_quota_that_is_reached_is_a_warning()
    {
        ClientUnderTest client = _ensemble.Connect();
        client.Create("/q");
        client.Create("/zookeeper/quota/q");
        client.Create("/zookeeper/quota/q/zookeeper_limits", data: "count=1,bytes=-1"u8.ToArray());
        client.Create("/zookeeper/quota/q/zookeeper_stats", data: "count=0,bytes=0"u8.ToArray());
        client.Create("/q/x");

        _ensemble.Pass(100);

        Assert.Equal(
            [(LogLevel.Warning, EventIds.QuotaReached, "The quota of /q is reached: 2 Count of 1; refused: False.")],
            _logger.Lines.Where(line => line.Id == EventIds.QuotaReached));
    }

    [Fact]
    public void A_quota_that_is_passed_again_and_again_is_not_a_line_each_time()
    {
        ClientUnderTest client = _ensemble.Connect();
        client.Create("/q");
        client.Create("/zookeeper/quota/q");
        client.Create("/zookeeper/quota/q/zookeeper_limits", data: "count=1,bytes=-1"u8.ToArray());
        client.Create("/zookeeper/quota/q/zookeeper_stats", data: "count=0,bytes=0"u8.ToArray());

        for (int i = 0; i < 20; i++)
        {
            client.Create($"/q/x{i}");
            _ensemble.Pass(100);
        }

        Assert.Single(_logger.Lines, line => line.Id == EventIds.QuotaReached);
    }

    [Fact]
    public void One_connection_too_many_from_an_address_is_a_warning_and_many_are_one()
    {
        var ensemble = new EnsembleUnderTest(options =>
            (options.LoggerFactory, options.Limits.ConnectionsPerAddress) = (_logger, 1));
        var origin = new ConnectionOrigin { Address = 0xffff_0a00_0001 };
        ensemble.Connect(origin: origin);

        for (int i = 0; i < 100; i++)
        {
            ensemble.Accept(origin);
            ensemble.Pass(100);
        }

        Assert.Equal(
            "Too many connections from 10.0.0.1 - max is 1. Clients refused: 1.",
            Assert.Single(_logger.Lines, line => line.Id == EventIds.TooMany).Text);
        ensemble.Pass(1_000);
        Assert.EndsWith("Clients refused: 99.", _logger.Lines.Last(line => line.Id == EventIds.TooMany).Text);
    }

    [Fact]
    public void One_session_too_many_is_a_warning()
    {
        var ensemble = new EnsembleUnderTest(options =>
            (options.LoggerFactory, options.Limits.Sessions) = (_logger, 1));
        ensemble.Connect();
        ensemble.Accept().Connect(new(SessionId.None, default, 10_000, Zxid.None, AcceptsReadOnly: false));

        ensemble.Pass(100);

        Assert.Contains(_logger.Lines, line => line.Text == "Too many sessions - max is 1. Clients refused: 1.");
    }

    [Fact]
    public void A_pause_and_a_failing_sink_are_logged()
    {
        ClientUnderTest client = _ensemble.Connect();
        client.Sink.Meanwhile = _ => throw new InvalidOperationException("A sink that fails.");

        client.Send(new PingRequest());
        _ensemble.Time.RunPosted();
        _ensemble.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.Contains(_logger.Lines, line => line is { Level: LogLevel.Error, Id: EventIds.SinkFailed });
        Assert.Contains(_logger.Lines, line => line is { Level: LogLevel.Information, Id: EventIds.Paused });
    }

    [Fact]
    public void A_pause_of_an_ensemble_that_serves_nobody_yet_is_only_counted()
    {
        _ensemble.Ensemble.Suspend();

        _ensemble.Time.Advance(TimeSpan.FromMinutes(1));

        Assert.Equal(1, _ensemble.Ensemble.Counters.Pauses);
        Assert.DoesNotContain(_logger.Lines, line => line.Id == EventIds.Paused);
    }

    [Fact]
    public void User_data_and_secrets_are_not_logged()
    {
        ClientUnderTest client = _ensemble.Connect();
        client.Call(new AuthRequest("digest", "bob:hush"u8.ToArray()));
        client.Create("/a", data: "hush"u8.ToArray());
        client.Call(new CloseSessionRequest());

        Assert.DoesNotContain(_logger.Lines, line => line.Text.Contains("hush") || line.Text.Contains("bob"));
    }
}
