using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Client.Scripted;

internal sealed record SentRequest(RequestHeader Header, IRequest Body)
{
    public int Xid => Header.Xid;

    /// <summary>Asserts that it follows the gap that a client leaves in a session that it takes up.</summary>
    public void AssertIsFirstAfter(int lastXid)
    {
        Assert.InRange(Xid - lastXid, 1 << 22, 1 << 23);
        Assert.Equal(Xid - 1, Header.AckedXid);
    }
}
