using Coordination.Apache;
using Coordination.Diagnostics;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Calls;

/// <summary>
/// A request on its way: waiting to be sent, or sent and not yet answered. Every member is used inside the client's
/// gate only.
/// </summary>
internal abstract class Call
{
    /// <summary>The request's xid; 0 until it has one.</summary>
    public int Xid { get; set; }

    /// <summary>When it was last sent, a timestamp.</summary>
    public long SentAt { get; set; }

    /// <summary>Whether it was ever sent.</summary>
    public bool WasSent { get; set; }

    /// <summary>Whether it was sent on an earlier connection too.</summary>
    public bool WasSentBefore { get; set; }

    /// <summary>How many connections broke while this was the oldest unanswered request.</summary>
    public byte BrokenConnections { get; set; }

    /// <summary>Bytes that it holds while it is unanswered.</summary>
    public int Bytes { get; protected init; }

    /// <summary>Whether sending it twice does no harm on any server.</summary>
    public abstract bool IsRead { get; }

    /// <summary>Whether it ends with its connection. The client makes a new one on the next connection.</summary>
    public virtual bool EndsWithConnection => false;

    /// <summary>Whether the client itself made it. There are no more such calls than watches and identities.</summary>
    public virtual bool IsOwn => false;

    /// <summary>Whether an ephemeral znode that it creates is only a place in line, and no lease.</summary>
    public bool IsForPlace { get; init; }

    /// <summary>The only session in which it may be sent; null for any.</summary>
    public SessionId? Within { get; init; }

    /// <summary>Whether its caller still waits.</summary>
    public virtual bool IsAwaited => true;

    public abstract OpCode OpCode { get; }

    /// <summary>If it is a sync, the ensemble's path that it syncs; otherwise null.</summary>
    public abstract ZPath? SyncedPath { get; }

    /// <summary>Its trace for metrics and traces; null while there are no listeners.</summary>
    public RequestTrace? Trace { get; } = RequestTrace.Begin();

    public Call? Next { get; set; }

    public Call? Previous { get; set; }

    public bool IsWaiting { get; set; }

    /// <summary>Called when the caller has submitted the call, before anything is sent.</summary>
    public virtual void OnSubmitted()
    {
    }

    public abstract void SendOn(ITransportConnection connection, in RequestHeader header);

    /// <param name="answer">The ensemble's answer.</param>
    /// <param name="eventsBefore">How many events the client had received before it.</param>
    public abstract void Answer(in Answer<Response> answer, long eventsBefore);

    /// <summary>Called for a write that an Apache ZooKeeper ensemble has committed.</summary>
    public virtual void Settle(SessionProver prover, Response? body)
    {
    }

    /// <summary>Called if the request was sent, and nobody knows its outcome.</summary>
    public virtual void Doubt(SessionProver prover)
    {
    }

    /// <summary>Ends the call without an answer.</summary>
    public abstract void End(CallEnd end);
}
