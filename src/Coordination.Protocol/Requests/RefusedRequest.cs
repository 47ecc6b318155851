using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Protocol;

/// <summary>
/// Decodes a refused request again with larger limits, so that the client can be told the reason. The request must not
/// be executed.
/// </summary>
internal struct RefusedRequest : IRequestReceiver
{
    private IRequest? _request;

    /// <summary>Returns the request; null if it cannot be decoded.</summary>
    /// <param name="frame">The frame without its length.</param>
    /// <param name="dialect">The dialect of the connection.</param>
    /// <param name="limits">The limits for requests. Only the limit of the frame applies here.</param>
    public static IRequest? Read(ReadOnlySpan<byte> frame, WireDialect dialect, ProtocolLimits limits)
    {
        var refused = new RefusedRequest();
        RequestDecoder.Decode(frame, dialect, Widen(limits), ref refused);
        return refused._request;
    }

    /// <summary>Returns limits that bound only the frame.</summary>
    public static ProtocolLimits Widen(ProtocolLimits limits) => new()
    {
        MaxFrameBytes = limits.MaxFrameBytes,
        MaxPathBytes = limits.MaxFrameBytes,
        MaxOperations = int.MaxValue,
    };

    /// <summary>
    /// Whether a receiver gets a request in spite of this error. Only this type does, and only for an invalid number,
    /// because such an error is found after all fields are read.
    /// </summary>
    public static bool Takes<TReceiver>(DecodeFault fault)
        where TReceiver : IRequestReceiver =>
        typeof(TReceiver) == typeof(RefusedRequest) && fault == DecodeFault.InvalidValue;

    public void OnRequest<T, R>(in RequestHeader header, OpCode wireOp, in T request)
        where T : struct, IRequest<R>
        where R : Response => _request = request;
}
