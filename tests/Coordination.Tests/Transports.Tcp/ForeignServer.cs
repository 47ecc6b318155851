using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Tcp;

/// <summary>
/// A server of the plain protocol whose answers are the test's: bodies as bytes, or null where it ends the connection.
/// Every session stands, and what only keeps it is answered by itself.
/// </summary>
internal sealed class ForeignServer : IAsyncDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly Func<OpCode, byte[]?> _answer;
    private readonly int _timeoutMs;
    private readonly Task _serving;

    public ForeignServer(Func<OpCode, byte[]?> answer, int timeoutMs = 60_000)
    {
        _answer = answer;
        _timeoutMs = timeoutMs;
        _listener.Start();
        _serving = ServeAsync();
    }

    /// <summary>How many connections it has had.</summary>
    public int Connections { get; private set; }

    public string Address => $"{_listener.LocalEndpoint}";

    public TcpTransport Transport(TcpClientOptions? options = null) => new(ConnectionString.Parse(Address), options);

    public async ValueTask DisposeAsync()
    {
        _listener.Dispose();
        await _serving;
    }

    // One connection at a time: a client has no more.
    private async Task ServeAsync()
    {
        try
        {
            while (true)
            {
                await using var stream = new NetworkStream(await _listener.AcceptSocketAsync(), ownsSocket: true);
                Connections++;
                await ServeAsync(stream);
            }
        }
        catch (Exception error) when (error is SocketException or ObjectDisposedException or InvalidOperationException)
        {
            // The test is over.
        }
    }

    private async Task ServeAsync(NetworkStream stream)
    {
        try
        {
            await GreetAsync(stream);
            while (await ReadAsync(stream) is { } request && await TryAnswerAsync(stream, request))
            {
            }
        }
        catch (IOException)
        {
            // The client has left, and may come again.
        }
    }

    private async Task GreetAsync(NetworkStream stream)
    {
        await ReadAsync(stream);
        using var writer = new JuteWriter();
        HandshakeCodec.Write(writer, new ConnectAnswerFrame(
            new ConnectResponse(new SessionId(7), default, _timeoutMs, IsReadOnly: false, RemembersAnswers: false,
                Zxid.None)));
        await stream.WriteAsync(writer.WrittenMemory);
    }

    private async Task<bool> TryAnswerAsync(NetworkStream stream, byte[] request)
    {
        var asked = (OpCode)BinaryPrimitives.ReadInt32BigEndian(request.AsSpan(4));
        byte[]? body = asked is OpCode.Ping or OpCode.CloseSession ? [] : _answer(asked);
        if (body is null)
            return false;

        using var writer = new JuteWriter();
        writer.WriteInt32(ReplyHeader.Length + body.Length);
        writer.WriteRaw(request.AsSpan(0, 4));
        writer.WriteInt64(1);
        writer.WriteInt32(0);
        writer.WriteRaw(body);
        await stream.WriteAsync(writer.WrittenMemory);
        return true;
    }

    private static async Task<byte[]?> ReadAsync(NetworkStream stream)
    {
        try
        {
            byte[] prefix = new byte[4];
            await stream.ReadExactlyAsync(prefix);
            byte[] frame = new byte[BinaryPrimitives.ReadInt32BigEndian(prefix)];
            await stream.ReadExactlyAsync(frame);
            return frame;
        }
        catch (IOException)
        {
            return null; // The client has left.
        }
    }
}
