using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class ClientConnectionRequestsTests
{
    private readonly ClientConnectionRequests _requests = new();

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

    private void AskAndAnswer(params int[] xids)
    {
        foreach (int xid in xids)
            _requests.Add(new ClientConnectionRequests.Entry(xid, new AskedRequest(OpCode.GetData)));
        Assert.False(_requests.ComeOneByOne);
        Assert.All(xids, xid => Assert.True(_requests.TryTake(xid, out _)));
    }
}
