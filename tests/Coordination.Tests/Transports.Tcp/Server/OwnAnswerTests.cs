using System.Buffers.Binary;
using System.Net;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>
/// Answers that the server makes itself. They can overtake events, and a client re-arms its watches from the zxid of
/// its last answer.
/// </summary>
public sealed class OwnAnswerTests
{
    private const int UnknownOperation = 9_999;

    [Theory]
    [InlineData((int)OpCode.GetData, ErrorCode.MarshallingError)]
    [InlineData(UnknownOperation, ErrorCode.Unimplemented)]
    public async Task A_refusal_repeats_the_zxid_of_the_answer_before_it(int operation, ErrorCode code)
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient writer = await world.ConnectAsync();
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        await client.RequestAsync(1, new ExistsRequest("/"));
        await client.ReadHeaderAsync();
        await writer.CreateAsync("/a");
        await client.RequestAsync(2, new GetDataRequest("/a"));
        Zxid told = (await client.ReadHeaderAsync()).Zxid;
        await writer.CreateAsync("/b");

        await client.SendAsync(WithoutBody(xid: 3, operation));

        Assert.Equal(new ReplyHeader(3, told, code), await client.ReadHeaderAsync());
    }

    [Fact]
    public async Task A_refusal_before_the_first_answer_has_no_zxid()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);

        await client.SendAsync(WithoutBody(xid: 1, (int)OpCode.GetData));

        Assert.Equal(Zxid.None, (await client.ReadHeaderAsync()).Zxid);
    }

    [Fact]
    public async Task Requests_that_the_server_refuses_keep_their_session_alive()
    {
        var time = new FakeTimeProvider();
        await using TcpWorld world = TcpWorld.Start(null, o => o.TimeProvider = time);
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint, timeoutMs: 1_000);

        for (int i = 0; i < 100; i++)
        {
            time.Advance(TimeSpan.FromMilliseconds(50));
            await client.SendAsync(new byte[] { 0, 0, 0, 14, 0, 0, 0, 1, 0, 0, 0, 3, 0, 0, 0, 1, 97, 0 }); // exists "a"
            Assert.Equal(ErrorCode.BadArguments, (await client.ReadHeaderAsync()).Code);
        }

        Assert.Equal(1, world.Ensemble.SessionCount);
    }

    [Theory]
    [InlineData((int)OpCode.GetData, ErrorCode.MarshallingError)]
    [InlineData(UnknownOperation, ErrorCode.Unimplemented)]
    public async Task A_refusal_waits_for_the_answer_to_the_handshake(int operation, ErrorCode code)
    {
        var log = new HeldLog();
        await using var ensemble = new CoordinationEnsemble(new ZnodeTree(), log, new EnsembleOptions());
        await using CoordinationServer server = Serve(ensemble);
        await using RawClient client = await RawClient.DialAsync(server.EndPoint);
        using var greeting = new JuteWriter();
        HandshakeCodec.Write(greeting, new ConnectFrame(
            new ConnectRequest(SessionId.None, default, 10_000, Zxid.None, AcceptsReadOnly: false)));

        await client.SendAsync((byte[])[.. greeting.WrittenMemory.Span, .. WithoutBody(xid: 1, operation)]);
        while (server.Counters.Received < 2)
            await Task.Yield();
        byte[]? first = await log.CommitUntilAsync(ensemble, client.ReadFrameAsync());

        Assert.Equal(DecodeFault.None, HandshakeCodec.Read(first, out ConnectAnswerFrame _));
        Assert.Equal(new ReplyHeader(1, Zxid.None, code), await client.ReadHeaderAsync());
        Assert.Equal(2, server.Counters.Sent);
        if (operation == UnknownOperation)
            Assert.Null(await client.ReadFrameAsync());
    }

    [Fact]
    public async Task A_refusal_that_has_waited_for_a_write_is_counted()
    {
        var log = new HeldLog();
        await using var ensemble = new CoordinationEnsemble(new ZnodeTree(), log, new EnsembleOptions());
        await using CoordinationServer server = Serve(ensemble);
        await using RawClient client = await log.CommitUntilAsync(ensemble, RawClient.OpenAsync(server.EndPoint));
        await client.RequestAsync(1, new SetDataRequest("/", default, -1));
        await client.SendAsync(WithoutBody(xid: 2, (int)OpCode.GetData));
        while (server.Counters.Received < 3)
            await Task.Yield();

        await log.CommitUntilAsync(ensemble, client.ReadHeaderAsync());
        await client.ReadHeaderAsync();

        Assert.Equal(3, server.Counters.Sent);
    }

    private static CoordinationServer Serve(CoordinationEnsemble ensemble) => CoordinationServer.Start(
        ensemble, new CoordinationServerOptions { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });

    private static byte[] WithoutBody(int xid, int operation)
    {
        byte[] frame = new byte[12];
        BinaryPrimitives.WriteInt32BigEndian(frame, 8);
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(4), xid);
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(8), operation);
        return frame;
    }
}
