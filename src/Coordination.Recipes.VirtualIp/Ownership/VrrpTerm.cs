using Coordination.Internal;
using Coordination.Recipes.VirtualIp.Running;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>
/// The time from a take-over by VRRP to its end. It proves that this process has the addresses on its interface, but
/// not that no other process has them. A process that wakes from a long freeze has lost them: the kernel has removed
/// them.
/// </summary>
/// <param name="runner">The runner of the virtual router.</param>
internal sealed class VrrpTerm(VrrpRunner runner) : ILease
{
    private volatile bool _isOver;

    /// <summary>Always 0: VRRP has no quorum that could order the owners.</summary>
    public long FencingToken => 0;

    /// <summary>The end of the lifetime that the kernel knows. Each renewal moves it on.</summary>
    public long ValidUntil => _isOver ? Timestamps.LongAgo : runner.KeptUntil;

    public bool IsHeld => !_isOver && runner.KeepsAddresses;

    /// <summary>Never cancelled. The lease that the application gets has a token of its own.</summary>
    public CancellationToken Lost => CancellationToken.None;

    public void End() => _isOver = true;

    public ValueTask DisposeAsync() => default;
}
