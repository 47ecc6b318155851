using System.Text;
using Coordination.Internal;
using Coordination.Requests;

namespace Coordination.Tests.Ensemble;

/// <summary>Data, ACL and identities are each within their limits, but a log stores them in one record.</summary>
public sealed class LongCommandTests
{
    private const int MiB = 1 << 20;

    [Theory]
    [InlineData(7 * MiB - 1_000, 0, ErrorCode.Ok)]
    [InlineData(7 * MiB, 0, ErrorCode.BadArguments)]
    [InlineData(0, 7 * MiB - 1_000, ErrorCode.Ok)]
    [InlineData(4 * MiB, 4 * MiB, ErrorCode.BadArguments)]
    public void A_write_has_at_most_15_MiB_with_its_ACL_and_its_caller(int aclBytes, int userBytes, ErrorCode code)
    {
        var ensemble = EnsembleUnderTest.Delayed(options => options.Limits.DataBytes = 8 * MiB);
        ClientUnderTest client = ensemble.Connect();
        ensemble.Log.Commit(ensemble.Ensemble);
        client.Call(new AuthRequest("digest", Encoding.UTF8.GetBytes(new string('u', userBytes + 1) + ":secret")));
        Acl[] acl = [new(Permissions.All, new AuthId("sasl", new string('a', aclBytes + 1)))];

        client.Send(new CreateRequest("/a", new byte[8 * MiB], acl, CreateMode.Persistent));
        ensemble.Log.Commit(ensemble.Ensemble);

        Assert.Equal([ErrorCode.Ok, code], client.Sink.Answers.Select(answer => answer.Answer.Code));
        if (code != ErrorCode.Ok)
        {
            string reason = Assert.IsType<CallFailure>(client.Sink.Answers[1].Answer.Body).Reason;
            Assert.EndsWith("and the log takes 15,728,640 at most", reason, StringComparison.Ordinal);
        }
    }
}
