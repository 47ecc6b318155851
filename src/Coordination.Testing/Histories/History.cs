namespace Coordination.Testing;

/// <summary>
/// Records the calls of processes, their results, and the resources that processes held, all in one order.
/// <see cref="HistoryChecks"/> checks it.
/// </summary>
/// <remarks>Any thread may record.</remarks>
public sealed class History
{
    private readonly Lock _lock = new();
    private readonly Func<TimeSpan> _now;
    private readonly List<HistoryOperation> _operations = [];
    private readonly List<Holding> _holdings = [];
    private readonly List<Holding> _grants = [];
    private readonly List<ObservedStream> _streams = [];
    private readonly Dictionary<string, List<Holding>> _open = new(StringComparer.Ordinal);
    private long _index;

    /// <summary>Starts a history at this moment. One clock serves all processes.</summary>
    public History(TimeProvider timeProvider)
    {
        ArgumentNullException.ThrowIfNull(timeProvider);
        long begin = timeProvider.GetTimestamp();
        _now = () => timeProvider.GetElapsedTime(begin);
    }

    internal History(Func<TimeSpan> now) => _now = now;

    /// <summary>All operations, in the order of their invocations.</summary>
    public IReadOnlyList<HistoryOperation> Operations => _operations;

    /// <summary>All holdings, in the order of their beginnings.</summary>
    public IReadOnlyList<Holding> Holdings => _holdings;

    /// <summary>The events that watch streams yielded.</summary>
    public IReadOnlyList<ObservedStream> Streams => _streams;

    /// <summary>
    /// Whether several replicas serve the clients, so that a plain read may return an old value. Then
    /// <see cref="HistoryChecks.Linearizable"/> leaves out the reads of a <see cref="RecordingClient"/>, except those
    /// with <see cref="ReadConsistency.Linearizable"/>. Set it before the first call. Default: false. A simulation sets
    /// it for its own history.
    /// </summary>
    public bool HasReplicas { get; set; }

    /// <summary>
    /// Records the beginning of an operation. When it returns, report the result to the object that this method
    /// returns.
    /// </summary>
    /// <param name="process">The process that invokes it.</param>
    /// <param name="key">The object of the operation, such as a path or the name of a lock.</param>
    /// <param name="input">The request, in the terms of the model that will check it.</param>
    public HistoryOperation Invoke(string process, string key, object input)
    {
        ArgumentNullException.ThrowIfNull(process);
        ArgumentNullException.ThrowIfNull(key);
        ArgumentNullException.ThrowIfNull(input);
        lock (_lock)
        {
            (TimeSpan at, long index) = Tick();
            var operation = new HistoryOperation(this, process, key, input) { InvokedAt = at, InvokedIndex = index };
            _operations.Add(operation);
            return operation;
        }
    }

    /// <summary>
    /// Records that a process holds a lease, until the holding is disposed or the lease is no longer valid.
    /// </summary>
    public Holding Hold(string process, string resource, ILease lease)
    {
        ArgumentNullException.ThrowIfNull(lease);
        return Hold(process, resource, lease.FencingToken, () => lease.IsHeld);
    }

    /// <summary>
    /// Records that a process holds a resource, until the holding is disposed or <paramref name="isHeld"/> returns
    /// false.
    /// </summary>
    /// <param name="process">The process that holds it.</param>
    /// <param name="resource">The name of the resource.</param>
    /// <param name="fencingToken">The fencing token of the grant.</param>
    /// <param name="isHeld">
    /// Returns whether the process still holds the resource by its own clock. The history calls it at each record,
    /// under its lock. It must not record anything.
    /// </param>
    public Holding Hold(string process, string resource, long fencingToken, Func<bool> isHeld)
    {
        ArgumentNullException.ThrowIfNull(process);
        ArgumentNullException.ThrowIfNull(resource);
        ArgumentNullException.ThrowIfNull(isHeld);
        lock (_lock)
        {
            TimeSpan now = Tick().At;
            var holding = new Holding(this, process, resource, fencingToken, isHeld) { From = now };
            _holdings.Add(holding);
            List<Holding> open = OpenHoldings(resource);
            open.Add(holding);
            Look(open, now);
            return holding;
        }
    }

    /// <summary>The index of the next invocation or return.</summary>
    internal long NextPlace => _index;

    /// <summary>Returns the last zxid of the ensemble; null if it is not known.</summary>
    internal Func<Zxid>? LastZxid { get; set; }

    /// <param name="process">The process that watches.</param>
    /// <param name="path">The path in the ensemble.</param>
    /// <param name="isRecursive">Whether the watch includes everything below the path.</param>
    /// <param name="readable">Returns the last zxid that the process can read; null for that of the ensemble.</param>
    internal ObservedStream Observe(string process, string path, bool isRecursive, Func<Zxid?> readable)
    {
        var stream = new ObservedStream(
            process, path, isRecursive, () => readable() ?? LastZxid?.Invoke() ?? Zxid.None, _now());
        lock (_lock)
            _streams.Add(stream);
        return stream;
    }

    /// <summary>Some calls that have not returned, as the end of a sentence; empty if all have.</summary>
    internal string DescribePending()
    {
        const int Told = 10;
        string pending = string.Join("; ", Operations.Where(operation => operation.ReturnedAt is null).Take(Told)
            .Select(operation => $"{operation.Process}: {operation.Input}, since {operation.InvokedAt}"));
        return pending.Length == 0 ? "" : ", with the calls " + pending;
    }

    internal void End(Holding holding)
    {
        lock (_lock)
        {
            holding.EndAt(Tick().At);
            if (!_open.TryGetValue(holding.Resource, out List<Holding>? open))
                return; // Given back before.
            open.Remove(holding);
            if (open.Count == 0)
                _open.Remove(holding.Resource);
        }
    }

    /// <summary>
    /// Every holding that was valid at least once, in the order of that moment. If a lease was lost before its holder
    /// knew of the grant, it is not in the list.
    /// </summary>
    internal IReadOnlyList<Holding> Grants => _grants;

    internal void AddGrant(Holding holding) => _grants.Add(holding);

    /// <summary>
    /// Takes the next index and looks at all holdings. A holder records something while it works, so two holders at a
    /// time are seen even if neither begins during the other's work.
    /// </summary>
    internal (TimeSpan At, long Index) Tick()
    {
        lock (_lock)
        {
            TimeSpan now = _now();
            foreach (List<Holding> open in _open.Values)
                Look(open, now);
            return (now, _index++);
        }
    }

    private static void Look(List<Holding> open, TimeSpan now)
    {
        Holding? other = null;
        foreach (Holding holding in open)
        {
            if (!holding.IsProven(now))
                continue;
            if (other is not null)
                holding.Overlaps ??= other;
            other ??= holding;
        }
    }

    private List<Holding> OpenHoldings(string resource)
    {
        if (!_open.TryGetValue(resource, out List<Holding>? open))
            _open[resource] = open = [];
        return open;
    }
}
