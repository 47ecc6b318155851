using Coordination.Transports.Raft.Peers;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class PeerOutageTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly PeerOutage _outage;

    public PeerOutageTests() => _outage = new PeerOutage(_time);

    [Fact]
    public void An_outage_that_outlasts_a_start_is_one_warning_with_all_addresses()
    {
        _outage.Fail("replica-2:5001", "refused");
        Pass(9);
        Assert.True(_outage.Fail("127.0.0.1:5001", "refused"));
        Assert.False(_outage.TakeWarning());

        Pass(1);
        Assert.False(_outage.Fail("127.0.0.1:5001", "refused"));

        Assert.True(_outage.TakeWarning());
        Assert.False(_outage.TakeWarning());
        Assert.Equal(("replica-2:5001 and 127.0.0.1:5001", "refused"), (_outage.Addresses, _outage.Reasons));
    }

    [Fact]
    public void Another_secret_is_a_warning_at_once()
    {
        _outage.Fail("a:1", "it does not know the secret of this cluster", isRefused: true);

        Assert.True(_outage.TakeWarning());
    }

    [Fact]
    public void After_a_connection_the_next_outage_begins_anew()
    {
        _outage.Fail("a:1", "refused");
        Pass(10);
        _outage.End();

        Assert.True(_outage.Fail("a:1", "refused"));
        Assert.False(_outage.TakeWarning());
    }

    [Fact]
    public void A_failure_long_ago_does_not_count()
    {
        _outage.Fail("a:1", "refused");
        Pass(3_600);

        _outage.Try();
        _outage.Fail("a:1", "refused");

        Assert.False(_outage.TakeWarning());
    }

    [Fact]
    public void A_replica_that_returns_with_another_secret_is_one_more_warning()
    {
        _outage.Fail("a:1", "no route");
        Pass(10);
        Assert.True(_outage.TakeWarning());

        _outage.Fail("a:1", "another secret", isRefused: true);
        Assert.True(_outage.TakeWarning());
        _outage.Fail("a:1", "another secret", isRefused: true);
        Assert.False(_outage.TakeWarning());
    }

    [Fact]
    public void Each_of_the_first_eight_reasons_for_a_refusal_is_one_warning()
    {
        int[] reasons = [1, 2, 1, 2, 3, 4, 5, 6, 7, 8, 9];

        int[] warned = Array.FindAll(reasons, reason =>
        {
            _outage.Fail("a:1", $"mistake {reason}", isRefused: true);
            return _outage.TakeWarning();
        });

        Assert.Equal([1, 2, 3, 4, 5, 6, 7, 8], warned);
    }

    private void Pass(int seconds) => _time.Advance(TimeSpan.FromSeconds(seconds));
}
