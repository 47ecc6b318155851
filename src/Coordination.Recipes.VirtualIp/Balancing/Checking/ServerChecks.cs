using System.Diagnostics.CodeAnalysis;
using Coordination.Recipes.VirtualIp.Balancing.Choosing;
using Coordination.Recipes.VirtualIp.Tracking;
using Coordination.Work;

namespace Coordination.Recipes.VirtualIp.Balancing.Checking;

/// <summary>Checks each server again and again.</summary>
/// <param name="makeCheck">Makes the check of a server; null for no checks.</param>
/// <param name="clock">The clock of the balancer.</param>
/// <param name="tell">Gets each result: whether the server is up, and why not.</param>
internal sealed class ServerChecks(
    Func<RealServer, TrackedCheck>? makeCheck, TimeProvider clock, Action<Backend, bool, string?> tell)
    : IAsyncDisposable
{
    private readonly Lock _sync = new();
    private readonly Dictionary<Backend, (CancellationTokenSource End, Task Loop)> _running = [];
    private bool _isOver;

    /// <summary>Begins to check a server.</summary>
    public void Begin(Backend backend)
    {
        if (makeCheck is not { } make)
            return;
        var end = new CancellationTokenSource();
        lock (_sync)
        {
            if (!_isOver)
                _running[backend] = (end, CheckAsync(make, backend, end.Token));
        }
    }

    /// <summary>Stops checking a server.</summary>
    public void End(Backend backend)
    {
        (CancellationTokenSource End, Task Loop) running;
        lock (_sync)
        {
            if (!_running.Remove(backend, out running))
                return;
        }

        running.End.Cancel();
    }

    public async ValueTask DisposeAsync()
    {
        (CancellationTokenSource End, Task Loop)[] all;
        lock (_sync)
        {
            _isOver = true;
            all = [.. _running.Values];
        }

        foreach ((CancellationTokenSource end, Task _) in all)
            end.Cancel();
        foreach ((CancellationTokenSource _, Task loop) in all)
            await loop.ConfigureAwait(false);
    }

    private async Task CheckAsync(Func<RealServer, TrackedCheck> make, Backend backend, CancellationToken end)
    {
        // The function belongs to the application, and the caller holds locks.
        await new LaterTurn(WorkScheduler.For(clock));
        if (!TryMakeCheck(make, backend.Server, out TrackedCheck? check, out string? fault))
        {
            tell(backend, false, fault);
            return;
        }

        var loop = new CheckLoop(check, clock, status => tell(backend, status.IsUp == true, status.Reason));
        await loop.RunAsync(end).ConfigureAwait(false);
    }

    // If the function fails for one server, the others are checked all the same.
    private static bool TryMakeCheck(
        Func<RealServer, TrackedCheck> make, RealServer server, [NotNullWhen(true)] out TrackedCheck? check,
        out string? fault)
    {
        try
        {
            check = make(server);
            fault = check.FindFault();
        }
        catch (Exception error)
        {
            check = null;
            fault = error.Message;
        }

        return check is not null && fault is null;
    }
}
