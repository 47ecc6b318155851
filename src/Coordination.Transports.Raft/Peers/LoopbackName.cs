using System.Net;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Warns once if a hosts file keeps this replica on a loopback address, while another member is on a network. The
/// others would only log refused connections. A loopback address in the options is intended, as behind a proxy.
/// </summary>
/// <param name="self">The number of this replica.</param>
/// <param name="own">Its address in the options.</param>
/// <param name="listening">The address at which it listens.</param>
/// <param name="logger">Gets the warning.</param>
internal sealed class LoopbackName(byte self, string own, IPAddress listening, ILogger logger)
{
    private bool _mayWarn = PeerAddress.HasName(own) && IPAddress.IsLoopback(listening);

    /// <summary>Notes the address at which another replica is dialled. Any thread may call this.</summary>
    public void OnDialling(byte peer, IPEndPoint address)
    {
        if (!IPAddress.IsLoopback(address.Address) && Interlocked.Exchange(ref _mayWarn, false))
            PeerLog.ListensOnLoopback(logger, self, listening, own, peer, address);
    }
}
