using Coordination.Requests;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>
/// An answer that the client cannot read ends the one call that it is for; its connection and all other calls go on.
/// </summary>
public sealed class UnreadableAnswerTests
{
    private const int StatBytes = 68;

    // One child, "a" and half a surrogate pair, which no server could be told.
    private static readonly byte[] HalfACharacter = [0, 0, 0, 1, 0, 0, 0, 4, 97, 0xed, 0xa0, 0xbd, .. new byte[68]];

    [Fact]
    public async Task A_read_whose_answer_is_too_long_fails_with_the_size_and_the_limit()
    {
        await using var server = new ForeignServer(asked => asked == OpCode.GetData ? Data(3_000_000) : new byte[68]);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            server.Transport(new TcpClientOptions { MaxAnswerBytes = 1_000_000 }), TcpWorld.Patient);

        ValueTask<ZNode> read = client.GetAsync("/large");
        ValueTask<Stat> behind = client.SetAsync("/other", default);

        RequestRejectedException error = await Assert.ThrowsAsync<RequestRejectedException>(async () => await read);
        await behind;
        Assert.Equal(ErrorCode.MarshallingError, error.Code);
        Assert.Equal("/large", error.Path?.Value);
        Assert.Contains("3,000,088 bytes", error.Message, StringComparison.Ordinal);
        Assert.Contains("takes 1,000,000 at most", error.Message, StringComparison.Ordinal);
        Assert.Equal(1, server.Connections);
    }

    [Fact]
    public async Task A_write_whose_answer_is_too_long_may_have_happened()
    {
        await using var server = new ForeignServer(asked => asked == OpCode.Create2 ? Data(5_000) : new byte[68]);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            server.Transport(new TcpClientOptions { MaxAnswerBytes = 1_024 }), TcpWorld.Patient);

        await Assert.ThrowsAsync<OutcomeUnknownException>(async () => await client.CreateAsync("/a"));

        await client.SetAsync("/a", default);
        Assert.Equal(1, server.Connections);
    }

    [Theory]
    [InlineData("")]
    [InlineData("7fffffff")]
    [InlineData("fffffff0")]
    public async Task An_answer_that_ends_too_early_or_has_impossible_lengths_fails_its_call_alone(string body)
    {
        await using var server =
            new ForeignServer(asked => asked == OpCode.GetData ? Convert.FromHexString(body) : new byte[StatBytes]);
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(server.Transport(), TcpWorld.Patient);

        RequestRejectedException error =
            await Assert.ThrowsAsync<RequestRejectedException>(async () => await client.GetAsync("/a"));

        await client.SetAsync("/a", default);
        Assert.Equal(ErrorCode.MarshallingError, error.Code);
        Assert.Equal(1, server.Connections);
    }

    [Fact]
    public async Task Names_as_Java_writes_them_are_read_and_those_that_no_server_could_be_told_fail_their_call()
    {
        bool isWhole = true;
        await using var server = new ForeignServer(asked => asked switch
        {
            OpCode.GetChildren2 when isWhole =>
                [0, 0, 0, 1, 0, 0, 0, 6, 0xed, 0xa0, 0xbd, 0xed, 0xb8, 0x80, .. new byte[StatBytes]],
            OpCode.GetChildren2 => HalfACharacter,
            _ => new byte[StatBytes],
        });
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(server.Transport(), TcpWorld.Patient);

        ZChildren children = await client.GetChildrenAsync("/");
        isWhole = false;
        await Assert.ThrowsAsync<RequestRejectedException>(async () => await client.GetChildrenAsync("/"));

        await client.SetAsync("/a", default);
        Assert.Equal(["\U0001F600"], children.Names);
        Assert.Equal(1, server.Connections);
    }

    [Fact]
    public async Task A_request_that_the_server_ends_every_connection_for_is_given_up_and_the_others_are_answered()
    {
        await using var server = new ForeignServer(asked => asked == OpCode.GetData ? null : new byte[StatBytes]);
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(server.Transport(), TcpWorld.Patient);

        ValueTask<ZNode> read = client.GetAsync("/poison");
        ValueTask<Stat?> behind = client.ExistsAsync("/other");

        RequestRejectedException error = await Assert.ThrowsAsync<RequestRejectedException>(async () => await read);
        Assert.NotNull(await behind);
        Assert.Equal(ErrorCode.ConnectionLoss, error.Code);
        Assert.Equal(4, server.Connections);
    }

    private static byte[] Data(int bytes) =>
        [(byte)(bytes >> 24), (byte)(bytes >> 16), (byte)(bytes >> 8), (byte)bytes, .. new byte[bytes + StatBytes]];
}
