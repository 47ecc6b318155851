using Coordination.Transports;

namespace Coordination.Internal;

/// <summary>A transport that chooses among servers, and that several clients may share.</summary>
internal interface ISharedTransport
{
    /// <summary>Returns a transport for one client. The attempts of other clients do not change its choices.</summary>
    ITransport ForOneClient();
}
