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
/// <param name="resolve">Resolves a name, and may block.</param>
/// <param name="grace">How long to wait for a fresh answer if there is an earlier one.</param>
internal sealed class HostLookups(IWorkScheduler scheduler, Func<string, IPAddress[]> resolve, TimeSpan grace)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Lookup> _latest = [];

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
        lookup.Ended.Wait(lookup.Addresses is null ? patience : grace, cancellationToken);
        if (lookup.Addresses is { } addresses)
            return addresses;
        lookup.Failure?.Throw();
        throw new SocketException((int)SocketError.TryAgain, string.Create(
            CultureInfo.InvariantCulture,
            $"the name '{host}' was not resolved within {patience.TotalSeconds} s; the DNS server may be away"));
    }

    private Lookup Begin(string host)
    {
        lock (_gate)
        {
            if (_latest.TryGetValue(host, out Lookup? last) && !last.Ended.IsSet)
                return last;
            var next = new Lookup(() => resolve(host), last?.Addresses);
            scheduler.PostApart(next);
            return _latest[host] = next;
        }
    }

    private sealed class Lookup(Func<IPAddress[]> resolve, IPAddress[]? earlier) : IThreadPoolWorkItem
    {
        private volatile IPAddress[]? _addresses = earlier;

        public ManualResetEventSlim Ended { get; } = new();

        /// <summary>The newest answer; null if there was none, or if DNS has denied the name since.</summary>
        public IPAddress[]? Addresses => _addresses;

        public ExceptionDispatchInfo? Failure { get; private set; }

        public void Execute()
        {
            try
            {
                _addresses = resolve();
            }
            catch (Exception error)
            {
                Failure = ExceptionDispatchInfo.Capture(error); // For the threads that wait.
                if (error is not SocketException { SocketErrorCode: SocketError.TryAgain })
                    _addresses = null;
            }

            Ended.Set();
        }
    }
}
