using Coordination.Work;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// A chain of connections with answers or events that no thread delivers yet. A thread that leaves the exclusion takes
/// the chain, and lets threads deliver. It also posts the work that had to wait until then.
/// </summary>
/// <param name="gate">The exclusion, which guards the chain.</param>
/// <param name="rounds">Runs each <see cref="DeliveryRound"/>.</param>
internal sealed class WokenConnections(Lock gate, IWorkScheduler rounds)
{
    private EnsembleConnection? _first;
    private EnsembleConnection? _last;
    private List<(IWorkScheduler, IThreadPoolWorkItem)>? _postedLater; // Null while there is none, as nearly always.

    public void Add(EnsembleConnection connection)
    {
        // A pump has delivered for it since it was woken, and its chain still waits for the thread that took it.
        if (connection.Outbox.IsInChain)
            return;
        connection.Outbox.IsInChain = true;
        if (_last is null)
            _first = connection;
        else
            _last.NextWoken = connection;
        _last = connection;
    }

    /// <summary>Runs an item when the exclusion is left: <see cref="Wake"/> posts it.</summary>
    public void PostLater(IWorkScheduler scheduler, IThreadPoolWorkItem work) =>
        (_postedLater ??= []).Add((scheduler, work));

    /// <summary>
    /// Takes the chain. Hand it to <see cref="Wake"/> or <see cref="WakeTogether"/> outside of the exclusion.
    /// </summary>
    public EnsembleConnection? Take()
    {
        EnsembleConnection? woken = _first;
        _first = _last = null;
        return woken;
    }

    /// <summary>
    /// Posts the delivery of every connection in the chain. That of the <paramref name="caller"/> runs here and last,
    /// if its sink allows that. Called outside of the exclusion.
    /// </summary>
    public void Wake(EnsembleConnection? woken, EnsembleConnection? caller = null)
    {
        if (Volatile.Read(ref _postedLater) is not null)
            Post();
        EnsembleConnection? here = null;
        while (woken is not null)
        {
            EnsembleConnection? next = Unchain(woken);
            if (woken == caller && woken.TakesAtOnce)
                here = woken;
            else
                woken.PostDelivery();
            woken = next;
        }

        here?.Execute();
    }

    /// <summary>
    /// Delivers for all connections in the chain: on this thread, and on others too if there are many. To wake a thread
    /// for each would cost more than a delivery. Called outside of the exclusion.
    /// </summary>
    public void WakeTogether(EnsembleConnection? woken)
    {
        if (Volatile.Read(ref _postedLater) is not null || rounds is not DeliveryThreads)
        {
            Wake(woken, caller: woken is { NextWoken: null } ? woken : null);
            return;
        }

        var together = new DeliveryRound();
        while (woken is not null)
        {
            EnsembleConnection? next = Unchain(woken);
            if (!woken.TakesAtOnce)
            {
                woken.PostDelivery();
            }
            else if (!together.TryAdd(woken))
            {
                rounds.Post(together);
                together = new DeliveryRound();
                together.TryAdd(woken);
            }

            woken = next;
        }

        together.Execute();
    }

    // Returns the next connection. Call it before this one is posted: from then on it may be woken again.
    private static EnsembleConnection? Unchain(EnsembleConnection first)
    {
        EnsembleConnection? next = first.NextWoken;
        first.NextWoken = null;
        first.Outbox.IsInChain = false;
        return next;
    }

    private void Post()
    {
        List<(IWorkScheduler, IThreadPoolWorkItem)>? posted;
        lock (gate)
        {
            (posted, _postedLater) = (_postedLater, null);
        }

        foreach ((IWorkScheduler scheduler, IThreadPoolWorkItem work) in posted ?? [])
            scheduler.Post(work);
    }
}
