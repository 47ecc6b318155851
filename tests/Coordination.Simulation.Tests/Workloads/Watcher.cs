using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// Follows the tree for as long as it runs, by streams of all kinds; what they yield is recorded by the client.
/// </summary>
internal static class Watcher
{
    public static async Task FollowAsync(SimulatedProcess process)
    {
        SeededRandom random = process.Simulation.Random;
        if (!process.Simulation.AreFaultsStopped)
            process.Transport.Faults.Throttle = random.Chance(0.5) ? 0.1 : 0;
        Task[] streams =
        [
            FollowAsync(process, Worker.Registers, isRecursive: true, includeExisting: random.Chance(0.5)),
            FollowAsync(process, Worker.Registers / "0", isRecursive: false, includeExisting: false),
            FollowAsync(
                process, Worker.Ephemerals, isRecursive: random.Chance(0.5), includeExisting: random.Chance(0.5)),
            FollowAsync(process, Worker.Queue, isRecursive: random.Chance(0.5), includeExisting: false),
            JoinAsync(process, Worker.Registers, isRecursive: true),
            JoinAsync(process, Worker.Registers / "0", isRecursive: false),
        ];
        await Task.WhenAll(streams);
    }

    /// <summary>
    /// Opens streams beside one that is there already, at any moment, also while watches are being armed again.
    /// </summary>
    private static async Task JoinAsync(SimulatedProcess process, ZPath path, bool isRecursive)
    {
        SeededRandom random = process.Simulation.Random;
        while (!process.HasEnded)
        {
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, TimeSpan.FromSeconds(5)));
            using var left = new CancellationTokenSource();
            Task following = FollowAsync(process, path, isRecursive, includeExisting: random.Chance(0.2), left.Token);
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, TimeSpan.FromMinutes(2)));
            left.Cancel();
            await following;
        }
    }

    public static async Task FollowAsync(
        SimulatedProcess process,
        ZPath path,
        bool isRecursive,
        bool includeExisting,
        CancellationToken cancellationToken = default)
    {
        var options = new WatchOptions
        {
            Recursive = isRecursive,
            IncludeExisting = includeExisting,
            IncludeProgress = process.Simulation.Random.Chance(0.3),
        };
        try
        {
            while (!await TryFollowAsync())
                await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1), cancellationToken);
        }
        catch (ObjectDisposedException)
        {
            // The process has come to its end.
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // It has left.
        }

        // False where the ensemble was too busy: then the stream has said so, and is opened again.
        async Task<bool> TryFollowAsync()
        {
            try
            {
                await foreach (WatchEvent change in process.Client.WatchAsync(path, options, cancellationToken))
                {
                    if (!change.Path.IsAtOrBelow(path))
                        Assert.Fail($"The stream of '{path}' yields {change}.");
                }

                // The checks of streams would take this for a reader that has left, and demand nothing more.
                if (!cancellationToken.IsCancellationRequested)
                    process.Simulation.Fail($"The stream of {process} on '{path}' has ended by itself.");
                return true;
            }
            catch (RequestRejectedException refused) when (refused.Code == ErrorCode.ThrottledOp)
            {
                return false;
            }
        }
    }
}
