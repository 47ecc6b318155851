using Microsoft.Extensions.Hosting;

namespace Coordination.Testing.UserCode;

/// <summary>
/// The base class of background services in rewritten assemblies. The framework's own starts the work on the thread
/// pool. In a simulation this one starts it in an item of the process.
/// </summary>
internal abstract class SimulatedBackgroundService : BackgroundService
{
    private CancellationTokenSource? _stopping;
    private Task? _execution;

    public override Task? ExecuteTask => _execution ?? base.ExecuteTask;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        if (Running.Process is not { } process)
            return base.StartAsync(cancellationToken);
        _stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        CancellationToken stops = _stopping.Token;
        _execution = TaskCalls.Run(() => ExecuteAsync(process, stops), stops);
        return Task.CompletedTask;
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        if (_execution is null || _stopping is null)
        {
            await base.StopAsync(cancellationToken).ConfigureAwait(false);
            return;
        }

        try
        {
            _stopping.Cancel();
        }
        finally
        {
            // The host awaits the execution too. A second await of the same task would continue on the thread pool.
            Task ended = Task.WhenAll(_execution, Task.CompletedTask);
            await ended.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public override void Dispose()
    {
        _stopping?.Cancel();
        base.Dispose();
    }

    // A host only logs the exception.
    private async Task ExecuteAsync(UserProcess process, CancellationToken stops)
    {
        try
        {
            await ExecuteAsync(stops).ConfigureAwait(false);
        }
        catch (Exception error) when (CaughtException.FindAssertion(error) is { } assertion)
        {
            process.Fail(assertion);
            throw;
        }
    }
}
