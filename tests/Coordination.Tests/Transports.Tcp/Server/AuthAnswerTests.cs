using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class AuthAnswerTests
{
    /// <summary>
    /// A returning client authenticates before it arms its watches again. The client for Go arms them from the zxid of
    /// the latest answer, and would miss the events before it.
    /// </summary>
    [Fact]
    public async Task The_answer_to_an_authentication_has_no_zxid()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);

        await client.RequestAsync(1, new AuthRequest("digest", "ada:secret"u8.ToArray()));

        ReplyHeader answer = await client.ReadHeaderAsync();
        Assert.Equal((ErrorCode.Ok, 0L), (answer.Code, answer.Zxid.Value));
    }
}
