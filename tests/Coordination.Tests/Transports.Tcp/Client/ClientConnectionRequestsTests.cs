using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Client;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class ClientConnectionRequestsTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly ClientConnectionRequests _requests;

    public ClientConnectionRequestsTests() => _requests = new ClientConnectionRequests(_time);

    [Fact]
    public void Requests_come_one_by_one_until_a_burst_and_again_after_a_lone_one()
    {
        Assert.True(_requests.ComeOneByOne);
        AskAndAnswer(1);
        Assert.True(_requests.ComeOneByOne);
        AskAndAnswer(2, 3);
        Assert.False(_requests.ComeOneByOne);
        AskAndAnswer(4);
        Assert.True(_requests.ComeOneByOne);
    }

    /// <summary>Otherwise it would wait for a thread of the pool, which may be full by then.</summary>
    [Fact]
    public void A_request_long_after_a_burst_comes_alone()
    {
        AskAndAnswer(1, 2);

        _time.Advance(TimeSpan.FromMilliseconds(1));
        Assert.False(_requests.ComeOneByOne);
        _time.Advance(TimeSpan.FromTicks(1));
        Assert.True(_requests.ComeOneByOne);
    }

    private void AskAndAnswer(params int[] xids)
    {
        foreach (int xid in xids)
            _requests.Add(new ClientConnectionRequests.Entry(xid, new AskedRequest(OpCode.GetData)));
        Assert.False(_requests.ComeOneByOne);
        Assert.All(xids, xid => Assert.True(_requests.TryTake(xid, out _)));
    }
}
