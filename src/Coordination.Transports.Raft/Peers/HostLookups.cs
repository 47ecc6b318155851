using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Coordination.Work;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Resolves the names of hosts for one link. If a DNS server does not answer, the system's resolver blocks for 10 s or
/// more, and nothing can end it. So each lookup has a thread of its own, and the link waits only for its patience. The
/// lookup continues, and a later attempt uses its result. Meanwhile the last answer counts: the other replica most
/// likely has not moved, and the handshake would show it.
/// </summary>
/// <param name="scheduler">The scheduler that runs the lookups.</param>
/// <param name="patience">How long the link waits for a lookup.</param>
/// <param name="resolve">Resolves a name, and may block.</param>
internal sealed class HostLookups(IWorkScheduler scheduler, TimeSpan patience, Func<string, IPAddress[]> resolve)
{
    private readonly Dictionary<string, BlockingCall<IPAddress[]>> _running = [];
    private readonly Dictionary<string, IPAddress[]> _answers = [];

    /// <summary>Returns the addresses of a host. Only one thread may call this at a time.</summary>
    /// <exception cref="SocketException">The name cannot be resolved, or not in time.</exception>
    public IPAddress[] Find(string host)
    {
        _answers.Remove(host, out IPAddress[]? last);
        try
        {
            return _answers[host] = LookUp(host);
        }
        catch (SocketException error) when (error.SocketErrorCode == SocketError.TryAgain && last is not null)
        {
            return _answers[host] = last;
        }
    }

    private IPAddress[] LookUp(string host)
    {
        if (!_running.TryGetValue(host, out BlockingCall<IPAddress[]>? lookup))
            _running.Add(host, lookup = new(scheduler, () => resolve(host)));

        if (!lookup.HasEnded(patience))
        {
            throw new SocketException((int)SocketError.TryAgain, string.Create(
                CultureInfo.InvariantCulture,
                $"the name '{host}' was not resolved within {patience.TotalSeconds} s; the DNS server may be away"));
        }

        _running.Remove(host);
        return lookup.TakeResult();
    }
}
