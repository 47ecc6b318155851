using System.Net;

namespace Coordination.Transports.Tcp.Client;

/// <summary>Returns the addresses of a server, in the order in which to try them. It may block.</summary>
internal delegate IEnumerable<(IPEndPoint Address, bool IsLast)> AddressFinder(
    HostAddress host, CancellationToken cancellationToken);
