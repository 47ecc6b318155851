namespace Coordination.Transports.Tcp.Server;

/// <summary>
/// Counts the large buffers of all connections of a server: see
/// <see cref="CoordinationServerOptions.MaxTotalBufferedBytes"/>. A connection without room is closed. If it waited
/// instead, half-received requests could wait for each other, and heartbeats behind them.
/// </summary>
/// <param name="mostBytes">The limit.</param>
internal sealed class BufferBudget(long mostBytes)
{
    /// <summary>The bytes of each connection that do not count. Usual requests and answers fit into them.</summary>
    public const int FreeBytes = 128 << 10;

    private long _bytes;

    public long Bytes => Volatile.Read(ref _bytes);

    /// <summary>Changes the share of a connection. False if it grows, and the others have used up the limit.</summary>
    /// <param name="share">The bytes that were counted for the connection.</param>
    /// <param name="bytes">All bytes that it holds now.</param>
    public bool TryCount(ref long share, long bytes)
    {
        long more = Math.Max(0, bytes - FreeBytes) - share;
        if (more == 0)
            return true;
        share += more;
        return Interlocked.Add(ref _bytes, more) - share < mostBytes || more < 0;
    }
}
