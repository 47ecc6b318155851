using Coordination.Sessions;

namespace Coordination.Tests.Client.Sessions;

/// <summary>A session on servers of ours, of which some were reached by the plain handshake. Times are in ms.</summary>
public sealed class SessionProofTests
{
    private static readonly SessionTimes Full = SessionTimes.For(9_000, remembersAnswers: true, 2_000, 1_000);
    private static readonly SessionTimes Plain = SessionTimes.For(9_000, remembersAnswers: false, 2_000, 1_000);

    private readonly SessionProof _proof = new();

    public SessionProofTests() => _proof.Begin(Full, askedAt: 0, isNew: true, isReadOnly: false);

    [Fact]
    public void A_read_only_server_proves_nothing_after_a_plain_connection_either()
    {
        _proof.Begin(Plain, askedAt: 1_000, isNew: false, isReadOnly: false);
        long proven = _proof.ValidUntil;

        _proof.Begin(Plain, askedAt: 2_000, isNew: false, isReadOnly: true);
        _proof.Answered(now: 3_000, sentAt: 3_000, isCommitted: false);

        Assert.Equal(proven, _proof.ValidUntil);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_read_only_server_proves_no_session_that_has_only_had_plain_connections(bool isNew)
    {
        var proof = new SessionProof();
        proof.Begin(Plain, askedAt: 1_000, isNew, isReadOnly: false);
        proof.Answered(now: 1_000, sentAt: 1_000, isCommitted: true);
        long proven = proof.ValidUntil;

        proof.Begin(Plain, askedAt: 2_000, isNew: false, isReadOnly: true);
        proof.Answered(now: 3_000, sentAt: 3_000, isCommitted: false);

        Assert.Equal(proven, proof.ValidUntil);
    }

    [Fact]
    public void The_commits_of_an_earlier_plain_connection_do_not_end_it()
    {
        _proof.Begin(Plain, askedAt: 1_000, isNew: false, isReadOnly: false);
        _proof.Answered(now: 1_000, sentAt: 1_000, isCommitted: true);
        Assert.True(_proof.TryHold(now: 1_000));
        _proof.Begin(Full, askedAt: 2_000, isNew: false, isReadOnly: false);
        for (long now = 3_000; now <= 60_000; now += 1_000)
            _proof.Answered(now, sentAt: now, isCommitted: false);

        _proof.Begin(Plain, askedAt: 61_000, isNew: false, isReadOnly: false);

        Assert.Equal(61_000 + Plain.ValidFor, _proof.ValidUntil);
    }

    [Fact]
    public void A_lease_on_a_read_only_server_does_not_bring_those_commits_back()
    {
        _proof.Begin(Plain, askedAt: 1_000, isNew: false, isReadOnly: false);
        _proof.Answered(now: 1_000, sentAt: 1_000, isCommitted: true);
        _proof.Begin(Full, askedAt: 2_000, isNew: false, isReadOnly: false);
        _proof.Answered(now: 6_000, sentAt: 6_000, isCommitted: false);
        _proof.Begin(Plain, askedAt: 6_500, isNew: false, isReadOnly: true);
        Assert.False(_proof.TryHold(now: 6_500));

        _proof.Begin(Plain, askedAt: 10_000, isNew: false, isReadOnly: false);

        Assert.Equal(10_000 + Plain.ValidFor, _proof.ValidUntil);
    }
}
