using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Operations;

namespace Coordination.Ensemble.Connections;

/// <summary>Something on its way to a client, in 24 bytes.</summary>
/// <param name="Body">
/// A <see cref="WatchEvent"/>, a boxed <see cref="ConnectResponse"/>, a boxed <see cref="CloseReason"/>, a
/// <see cref="Receipt"/>; anything else, null included, is the body of an answer.
/// </param>
/// <param name="Zxid">The answer's zxid.</param>
/// <param name="Xid">The answer's xid.</param>
/// <param name="Code">The answer's code.</param>
internal readonly record struct OutboundItem(
    object? Body,
    Zxid Zxid = default,
    int Xid = 0,
    ErrorCode Code = ErrorCode.Ok)
{
    /// <summary>An event on the wire, without its path.</summary>
    private const int EventBytes = 36;

    /// <summary>Whether it answers a request.</summary>
    public bool IsAnswer => Body is not (WatchEvent or ConnectResponse or CloseReason or Receipt);

    /// <summary>The answer, if it is one.</summary>
    public Answer<Response> Answer => new(Zxid, Code, (Response?)Body);

    /// <summary>
    /// Its approximate size on the wire. In memory most of it is shared with the tree and with other connections.
    /// </summary>
    public long Bytes => Body is WatchEvent change
        ? EventBytes + change.Path.Value.Length
        : ResponseSize.Of(Body as Response);
}
