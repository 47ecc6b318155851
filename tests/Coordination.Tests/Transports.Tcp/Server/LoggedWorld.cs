using System.Net;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A server above an <see cref="EncodingLog"/>, and a client that notes all that it is told.</summary>
internal sealed class LoggedWorld : IAsyncDisposable
{
    private readonly List<RawClient> _clients = [];
    private readonly CoordinationServer _server;
    private readonly WireDialect _dialect;

    public LoggedWorld(EncodingLog log, WireDialect dialect, Action<EnsembleOptions>? configure, int outstanding)
    {
        var options = new EnsembleOptions { TimeProvider = Time };
        configure?.Invoke(options);
        (Log, _dialect, Ensemble) = (log, dialect, new CoordinationEnsemble(new ZnodeTree(), log, options));
        _server = CoordinationServer.Start(
            Ensemble, new() { EndPoint = new IPEndPoint(IPAddress.Loopback, 0), MaxOutstanding = outstanding });
    }

    public FakeTimeProvider Time { get; } = new();

    public EncodingLog Log { get; }

    public CoordinationEnsemble Ensemble { get; }

    /// <summary>All answers and events.</summary>
    public List<string> Told { get; } = [];

    /// <summary>The xid of the last request.</summary>
    public int Xid { get; set; }

    public async Task ConnectAsync()
    {
        _clients.Add(await RawClient.DialAsync(_server.EndPoint));
        var asked = new ConnectRequest(SessionId.None, default, 40_000, Zxid.None, AcceptsReadOnly: true);
        WireExtension? extension = _dialect == WireDialect.Apache ? null : WireExtension.Current;
        await Log.Held.CommitUntilAsync(
            Ensemble, _clients[^1].GreetAsync(new ConnectFrame(asked, Extension: extension)));
    }

    /// <summary>Sets a path, valid or not. Asserts whether that takes the short way, if the log has one.</summary>
    public async Task<ErrorCode> SetAsync(string path, bool isShort)
    {
        int before = Log.Sets.Count;
        ErrorCode code = await AskAsync(new SetDataRequest(ZPath.Trusted(path), new byte[] { 1, 2, 3 }, -1));
        Assert.Equal(isShort && Log is IForgetfulLog, Log.Sets.Count > before && Log.WasShort);
        return code;
    }

    public async Task<ErrorCode> AskAsync<T>(T request)
        where T : struct, IRequest
    {
        await SendAsync(Encode(request));
        return await ReadAnswerAsync();
    }

    /// <summary>Returns the frame of a request with the next xid.</summary>
    public byte[] Encode<T>(T request)
        where T : struct, IRequest
    {
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, _dialect, new RequestHeader(++Xid, 0), request);
        return writer.WrittenMemory.ToArray();
    }

    public ValueTask SendAsync(byte[] bytes) => _clients[^1].SendAsync(bytes);

    /// <summary>Reads up to an answer with the last xid.</summary>
    public async Task<ErrorCode> ReadAnswerAsync()
    {
        while (true)
        {
            byte[]? frame = await Log.Held.CommitUntilAsync(Ensemble, _clients[^1].ReadFrameAsync());
            Assert.NotNull(frame);
            Told.Add(Convert.ToHexString(frame));
            Assert.Equal(DecodeFault.None, AnswerDecoder.ReadHeader(frame, out ReplyHeader header));
            if (header.Xid == Xid)
                return header.Code;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (RawClient client in _clients)
            await client.DisposeAsync();
        await _server.DisposeAsync();
        await Ensemble.DisposeAsync();
    }
}
