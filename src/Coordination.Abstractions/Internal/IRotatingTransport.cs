namespace Coordination.Internal;

/// <summary>A transport of one client that takes its servers in turn.</summary>
internal interface IRotatingTransport
{
    /// <summary>Sends the next connection to the same server as the last one.</summary>
    void Stay();
}
