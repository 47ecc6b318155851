using System.Net;

namespace Coordination.Transports.Tcp.Client;

/// <summary>A connected server.</summary>
/// <param name="Socket">Its socket.</param>
/// <param name="Stream">The stream to read and write: the socket, or TLS above it.</param>
/// <param name="Address">The address at which it was reached.</param>
internal readonly record struct DialledServer(ClientSocket Socket, Stream Stream, IPEndPoint Address);
