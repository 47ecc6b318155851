using System.Net;
using System.Runtime.ExceptionServices;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// One query to the system's resolver. It cannot be interrupted, so it has a thread of its own. If the caller gives up,
/// that thread finishes the query alone.
/// </summary>
internal sealed class NameLookup(string host) : IThreadPoolWorkItem
{
    private readonly ManualResetEventSlim _isDone = new();
    private IPAddress[] _addresses = [];
    private ExceptionDispatchInfo? _error;

    /// <summary>Waits for the addresses of a host on the caller's thread.</summary>
    /// <exception cref="System.Net.Sockets.SocketException">It has none.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    public static IPEndPoint[] Find(HostAddress server, CancellationToken cancellationToken)
    {
        if (IPAddress.TryParse(server.Host, out IPAddress? given))
            return [new IPEndPoint(given, server.Port)];
        var lookup = new NameLookup(server.Host);
        WorkScheduler.ThreadPool.PostApart(lookup);
        lookup._isDone.Wait(cancellationToken);
        lookup._error?.Throw();
        return [.. lookup._addresses.Select(address => new IPEndPoint(address, server.Port))];
    }

    void IThreadPoolWorkItem.Execute()
    {
        try
        {
            _addresses = Dns.GetHostAddresses(host);
        }
        catch (Exception error)
        {
            _error = ExceptionDispatchInfo.Capture(error); // For the thread that waits.
        }

        _isDone.Set();
    }
}
