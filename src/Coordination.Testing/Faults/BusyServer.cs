using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Testing;

/// <summary>Refuses reads of one connection, as a busy server does: see <see cref="Faults.Throttle"/>.</summary>
/// <remarks>
/// A refusal keeps the order of the answers, so it is made only if no other answer is pending. It also tells the client
/// that the server has heard it. If only a message can show that, a ping takes the place of the read.
/// </remarks>
/// <param name="transport">Draws the faults.</param>
/// <param name="sink">Gets the answers of the server.</param>
internal sealed class BusyServer(FaultTransport transport, IConnectionSink sink)
{
    private int _unanswered;
    private Zxid _shown;
    private int? _pingedXid;

    private Answer<Response> Refusal => new(_shown, ErrorCode.ThrottledOp, null);

    /// <summary>Hands a request to the server, or refuses it.</summary>
    public void Hand<T>(ITransportConnection server, in RequestHeader header, in T request)
        where T : struct, IRequest
    {
        bool isAlone = Interlocked.Increment(ref _unanswered) == 1;
        bool mayBeRefused = isAlone && request is AddWatchRequest or SetWatchesRequest or GetDataRequest
            or ExistsRequest or GetChildrenRequest or MultiReadRequest;
        if (!mayBeRefused || !transport.Dice.Strikes(FaultKind.Throttle, transport.Faults.Throttle))
        {
            server.Send(header, request);
        }
        else if (server.TryProveAlive())
        {
            sink.OnAnswer(header.Xid, Refusal);
        }
        else
        {
            _pingedXid = header.Xid;
            server.Send(header, new PingRequest());
        }
    }

    /// <summary>Whether a ping is under way in the place of this request.</summary>
    public bool IsPinged(int xid) => xid == _pingedXid;

    /// <summary>Returns the answer to a request that was handed over, as the client is to get it.</summary>
    public Answer<Response> Translate(int xid, in Answer<Response> answer)
    {
        Show(answer.Zxid);
        return IsPinged(xid) && answer.Code == ErrorCode.Ok ? Refusal : answer;
    }

    /// <summary>An answer is on its way to the client, so a refusal can no longer overtake it.</summary>
    public void OnPassedOn(int xid)
    {
        if (IsPinged(xid))
            _pingedXid = null;
        Interlocked.Decrement(ref _unanswered);
    }

    /// <summary>Notes the zxid of an answer. A refusal must not show an older one.</summary>
    public void Show(Zxid zxid) => _shown = zxid > _shown ? zxid : _shown;
}
