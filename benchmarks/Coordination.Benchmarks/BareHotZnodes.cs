namespace Coordination.Benchmarks;

/// <summary>
/// A dictionary under one lock, which has only the paths of <see cref="HotZnodes"/>. It has no tree, no sessions and no
/// watches, and allocates nothing. So it shows what this machine takes for the plainest store that threads can share.
/// </summary>
internal sealed class BareHotZnodes(ZPath[] paths)
{
    private readonly Lock _gate = new();
    private readonly Dictionary<string, Stored> _znodes = paths.ToDictionary(path => path.Value, _ => new Stored());

    /// <summary>The time of the last change of the znode that was read last, in ticks.</summary>
    public long LastTicks { get; private set; }

    public Task GetAsync()
    {
        foreach (ZPath path in paths)
        {
            lock (_gate)
                LastTicks = _znodes[path.Value].ChangedTicks;
        }

        return Task.CompletedTask;
    }

    public Task SetAsync()
    {
        foreach (ZPath path in paths)
        {
            lock (_gate)
            {
                Stored znode = _znodes[path.Value];
                World.Data.AsSpan().CopyTo(znode.Data);
                znode.ChangedTicks = TimeProvider.System.GetUtcNow().Ticks;
            }
        }

        return Task.CompletedTask;
    }

    private sealed class Stored
    {
        public byte[] Data { get; } = new byte[World.DataLength];

        public long ChangedTicks { get; set; }
    }
}
