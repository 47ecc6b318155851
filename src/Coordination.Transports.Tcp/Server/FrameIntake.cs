using Coordination.Ensemble.Connections;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Server.FourLetterWords;
using Coordination.Transports.Tcp.Streams;

namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// Takes the frames that one <see cref="ServerConnection"/> has received: a four-letter word, or a handshake and then
/// requests. Guarded by the gate of the connection's <see cref="SendBuffer"/>.
/// </summary>
internal sealed partial class FrameIntake(
    CoordinationServer server, ServerConnection owner, ConnectionSocket socket, ReceiveBuffer received,
    SendBuffer sends, ServerConnectionRequests requests)
{
    private readonly SaslExchange? _sasl = server.Options.SaslUsers is { Count: > 0 } users ? new(users) : null;
    private bool _endsWhenAnswered; // The client has asked for an unknown operation.

    /// <summary>The connection to the ensemble; null before the handshake.</summary>
    public EnsembleConnection? Ensemble { get; private set; }

    /// <summary>Takes one frame, or several gets or writes. Returns how many; 0 if no frame is complete.</summary>
    public int TakeSome(long now, bool isClosing)
    {
        if (isClosing || _endsWhenAnswered)
        {
            received.Skip(received.Waiting.Length); // It was told to disconnect: what it sends is ignored.
            return 0;
        }

        if (Ensemble is null && FourLetterWord.TryRead(received.Waiting, out string? word))
        {
            if (!FourLetterWord.TryAnswer(server, word, received.Waiting, sends.Writer))
                return 0; // More of it has to come.
            socket.OweAlert(); // Scripts read until the end. Clients of sessions know when they have all.
            owner.CloseWhenSent();
            return 1;
        }

        if (Ensemble is not null && requests.AnswerPlain(Ensemble, received, now) is > 0 and var taken)
            return taken;

        int most = Ensemble is null ? FrameLimits.LongestGreeting : server.Limits.MaxFrameBytes;
        int headBytes = RequestRefusal.HeadBytesIn(requests.Dialect);
        switch (received.TryTakeHead(most, headBytes, out ReadOnlySpan<byte> frame, out int length))
        {
            case FrameStatus.NeedMore:
                return 0;
            case FrameStatus.Malformed:
                if (server.Lines.MalformedFrame.IsDue(out long omitted))
                    Log.MalformedFrame(server.Logger, owner.Peer, length, most, omitted);
                owner.CloseWhenSent();
                return 0;
            default:
                if (Ensemble is null)
                    Greet(frame);
                else if (length > frame.Length)
                    requests.AnswerInTurn(Ensemble, RequestRefusal.Of(frame, now));
                else
                    TakeRequest(Ensemble, frame, now);
                return 1;
        }
    }

    /// <summary>Closes the connection once it has refused an unknown operation.</summary>
    public void CloseIfAnswered()
    {
        if (_endsWhenAnswered && requests.Count == 0)
            owner.CloseWhenSent();
    }

    private void TakeRequest(EnsembleConnection ensemble, ReadOnlySpan<byte> frame, long now)
    {
        var intake = new RequestIntake(ensemble, requests, _sasl, now, frame.Length);
        DecodedRequest decoded = intake.Take(frame, server.Limits);
        if (decoded.Fault == DecodeFault.None)
            return;

        Log.MalformedRequest(server.Logger, owner.Peer, decoded.OpCode, decoded.Fault);
        _endsWhenAnswered = decoded.Fault == DecodeFault.UnknownOperation; // As in ZooKeeper.
        if (decoded.HasHeader)
            requests.AnswerInTurn(
                ensemble, RequestRefusal.Of(decoded, frame, requests.Dialect, server.Limits, ensemble, now));
        else
            owner.CloseWhenSent();
        CloseIfAnswered();
    }

    private void Greet(ReadOnlySpan<byte> frame)
    {
        server.Counters.CountHandshake();
        DecodeFault fault = HandshakeCodec.Read(frame, out ConnectFrame asked);
        if (fault != DecodeFault.None)
        {
            Log.MalformedRequest(server.Logger, owner.Peer, OpCode.CreateSession, fault);
            owner.CloseWhenSent();
            return;
        }

        requests.Suit(asked);
        Ensemble = (EnsembleConnection)server.Ensemble.Accept(owner, socket.OriginOf(owner.Peer, requests.Dialect));
        Ensemble.Connect(asked.Request);
    }
}
