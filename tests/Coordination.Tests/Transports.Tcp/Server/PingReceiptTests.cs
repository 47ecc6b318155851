using System.Net;
using System.Threading.Channels;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A ping waits behind writes, and the log commits the first one.</summary>
public sealed class PingReceiptTests : IAsyncDisposable, IConnectionSink
{
    private static readonly ConnectRequest Fresh = new(SessionId.None, default, 40_000, Zxid.None, false);
    private static readonly SetDataRequest Write = new(ZPath.Root, default, -1);

    private readonly Channel<string> _told = Channel.CreateUnbounded<string>();
    private readonly HeldLog _log = new();
    private readonly CoordinationEnsemble _ensemble;
    private readonly CoordinationServer _server;

    public PingReceiptTests()
    {
        _ensemble = new CoordinationEnsemble(new ZnodeTree(), _log);
        _server = CoordinationServer.Start(
            _ensemble, new CoordinationServerOptions { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _ensemble.DisposeAsync();
    }

    [Fact]
    public async Task The_client_hears_which_of_its_pings_has_arrived_and_gets_all_answers_in_order()
    {
        using ITransportConnection connection = await ConnectAsync();

        // To refuse this request, the connection sends a ping of its own. That has a number too.
        connection.Send(new RequestHeader(11, 0), Write with { Data = new byte[2 << 20] });
        connection.Send(new RequestHeader(12, 0), new PingRequest());
        Assert.Equal(["answer 11", "answer 12"], await ReadAsync(2));

        connection.Send(new RequestHeader(13, 0), Write);
        connection.Send(new RequestHeader(14, 0), Write);
        connection.Send(new RequestHeader(15, 0), new PingRequest());
        connection.Send(new RequestHeader(16, 0), Write);
        await _log.CommitFirstOfAsync(_ensemble, proposed: 3);

        Assert.Equal(["answer 13", "receipt 15"], await ReadAsync(2));
        Assert.Equal(["answer 14", "answer 15", "answer 16"], await _log.CommitUntilAsync(_ensemble, ReadAsync(3)));
    }

    [Fact]
    public async Task At_the_limit_of_unanswered_requests_only_pings_are_taken()
    {
        using ITransportConnection connection = await ConnectAsync();
        int most = _server.Options.MaxOutstanding;

        for (int xid = 1; xid <= most; xid++)
            connection.Send(new RequestHeader(xid, 0), Write);
        connection.Send(new RequestHeader(most + 1, 0), new PingRequest());
        connection.Send(new RequestHeader(most + 2, 0), Write);
        ServerConnection served = Assert.Single(_server.Connections);
        // The connection also stops reading when its turn is over.
        while (served.Outstanding <= most || (served.IsReading && served.Outstanding == most + 1))
            await Task.Yield();

        Assert.Equal(most + 1, served.Outstanding);
        await _log.CommitFirstOfAsync(_ensemble, proposed: 1);
        Assert.Equal(["answer 1", $"receipt {most + 1}"], await ReadAsync(2));
    }

    [Theory, InlineData(WireDialect.Apache), InlineData(WireDialect.Coordination)]
    public async Task Third_party_clients_and_those_of_the_first_release_get_only_answers(WireDialect dialect)
    {
        await using RawClient client = await RawClient.DialAsync(_server.EndPoint);
        var asked = new ConnectFrame(Fresh, Extension: dialect == WireDialect.Apache ? null : WireExtension.Current);
        await _log.CommitUntilAsync(_ensemble, client.GreetAsync(asked));

        await client.RequestAsync(1, Write, dialect);
        await client.RequestAsync(2, Write, dialect);
        await client.RequestAsync(3, new PingRequest(), dialect);
        await client.RequestAsync(4, Write, dialect);
        await _log.CommitFirstOfAsync(_ensemble, proposed: 3);

        foreach (int xid in (int[])[1, 2, SpecialXid.Ping, 4])
            Assert.Equal(xid, (await _log.CommitUntilAsync(_ensemble, client.ReadHeaderAsync())).Xid);
    }

    [Fact]
    public void A_late_receipt_does_not_confirm_a_newer_ping()
    {
        var asked = new ClientConnectionRequests(TimeProvider.System);

        asked.Add(new(7, new AskedRequest(OpCode.Ping)));
        asked.Add(new(8, new AskedRequest(OpCode.Ping)));

        Assert.Equal([null, 8, null], Enumerable.Range(1, 3).Select(asked.FindPing));
    }

    [Fact]
    public void A_receipt_has_twenty_bytes_and_a_shorter_one_is_a_fault()
    {
        using var writer = new JuteWriter();

        PingReceipt.Write(writer, number: 0x01020304);

        Assert.Equal("00000014FFFFFFF000000000000000000000000001020304", Convert.ToHexString(writer.WrittenSpan));
        Assert.NotEqual(DecodeFault.None, PingReceipt.Read(writer.WrittenSpan[4..^1], out _));
    }

    void IConnectionSink.OnConnected(in ConnectResponse answer) => _told.Writer.TryWrite("connected");

    void IConnectionSink.OnAnswer(int xid, in Answer<Response> answer) => _told.Writer.TryWrite($"answer {xid}");

    void IConnectionSink.OnReceipt(int xid) => _told.Writer.TryWrite($"receipt {xid}");

    void IConnectionSink.OnEvent(WatchEvent change) => _told.Writer.TryWrite("event");

    void IConnectionSink.OnClosed(CloseReason why) => _told.Writer.Complete();

    private async Task<ITransportConnection> ConnectAsync()
    {
        ITransportConnection connection = new TcpTransport(ConnectionString.Parse($"{_server.EndPoint}")).Open(this);
        connection.Connect(Fresh);
        await _log.CommitUntilAsync(_ensemble, ReadAsync(1));
        return connection;
    }

    private Task<string[]> ReadAsync(int count) => _told.Reader.ReadAllAsync().Take(count).ToArrayAsync().AsTask();
}
