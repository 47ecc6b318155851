namespace Coordination.Load.Raw;

/// <summary>The work of a loop on its connections.</summary>
internal interface IRawWorkload
{
    /// <summary>The longest time between two calls of <see cref="OnTick"/>; null for no calls.</summary>
    TimeSpan? Tick => null;

    /// <summary>Opens the connections and sends the first requests.</summary>
    void Start(RawLoop loop);

    /// <summary>Called when bytes have arrived.</summary>
    void OnReceived(RawConnection connection, long now);

    /// <summary>Called when the server has ended a connection.</summary>
    void OnEnded(RawConnection connection);

    /// <summary>Called at every tick.</summary>
    void OnTick(long now)
    {
    }

    /// <summary>Called once, when the measured time is over.</summary>
    void OnOver(long now)
    {
    }
}
