using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.ExceptionServices;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Resolves the names of hosts. If a DNS server does not answer, the system's resolver blocks for 10 s or more, and
/// nothing can end it. So each lookup has a thread of its own, and continues if its callers give up. While DNS is away
/// or slow, its last answer counts: the host has most likely not moved. Any thread may use this class.
/// </summary>
/// <param name="scheduler">The scheduler that runs the lookups.</param>
/// <param name="time">The clock.</param>
/// <param name="resolve">Resolves a name, and may block.</param>
/// <param name="grace">The age of an unanswered lookup from which an earlier answer counts.</param>
internal sealed class HostLookups(
    IWorkScheduler scheduler, TimeProvider time, Func<string, IPAddress[]> resolve, TimeSpan grace)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Lookup> _latest = [];
    private readonly ConcurrentDictionary<string, Answer> _answers = [];

    /// <summary>Asks for the addresses of a host, so that they are known if DNS is away later.</summary>
    public void Prepare(string host) => Begin(host);

    /// <summary>Waits for the addresses of a host on the caller's thread. Do not change the array.</summary>
    /// <param name="host">The name.</param>
    /// <param name="patience">How long to wait if there is no earlier answer; may be infinite.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <exception cref="SocketException">The name cannot be resolved, or not in time.</exception>
    public IPAddress[] Find(string host, TimeSpan patience, CancellationToken cancellationToken = default)
    {
        Lookup lookup = Begin(host);
        bool hasEnded = lookup.Call.HasEnded(GraceLeft(host, lookup) ?? patience, cancellationToken);
        Answer last = _answers.GetValueOrDefault(host);
        if (last.Addresses is { } addresses)
            return addresses;
        if (hasEnded)
            return lookup.Call.TakeResult();
        last.Denial?.Throw();
        throw new SocketException((int)SocketError.TryAgain, string.Create(
            CultureInfo.InvariantCulture,
            $"the name '{host}' was not resolved within {patience.TotalSeconds} s; the DNS server may be away"));
    }

    private TimeSpan? GraceLeft(string host, Lookup lookup) => _answers.GetValueOrDefault(host).Addresses is not null
        ? TimeSpan.FromTicks(Math.Max(0, (grace - time.GetElapsedTime(lookup.BegunAt)).Ticks))
        : null;

    private Lookup Begin(string host)
    {
        lock (_gate)
        {
            if (_latest.TryGetValue(host, out Lookup? last) && !last.Call.HasEnded(TimeSpan.Zero))
                return last;
            return _latest[host] = new Lookup(time.GetTimestamp(), new(scheduler, () => Ask(host)));
        }
    }

    private IPAddress[] Ask(string host)
    {
        try
        {
            IPAddress[] addresses = resolve(host);
            _answers[host] = new Answer(addresses, Denial: null);
            return addresses;
        }
        catch (SocketException away) when (away.SocketErrorCode == SocketError.TryAgain)
        {
            _answers[host] = _answers.GetValueOrDefault(host) with { Denial = null };
            throw;
        }
        catch (Exception error)
        {
            _answers[host] = new Answer(Addresses: null, ExceptionDispatchInfo.Capture(error));
            throw;
        }
    }

    private sealed record Lookup(long BegunAt, BlockingCall<IPAddress[]> Call);

    private readonly record struct Answer(IPAddress[]? Addresses, ExceptionDispatchInfo? Denial);
}
