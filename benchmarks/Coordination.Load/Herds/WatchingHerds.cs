using System.Diagnostics;
using Coordination.Load.Servers;

namespace Coordination.Load.Herds;

/// <summary>
/// All clients watch one subtree while something happens to it or to the cluster. After a fault or a deletion, a client
/// is done when its watch tells of a later change.
/// </summary>
internal static class WatchingHerds
{
    private const int Ephemerals = 100_000;
    private const int LargeBytes = 1_000_000;
    private const int WritesPerBurst = 200;

    private static readonly ZPath Last = Herd.Path / "last";
    private static readonly TimeSpan BetweenBursts = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan WarmUp = TimeSpan.FromSeconds(5);

    public static HerdCase[] All { get; } =
    [
        Fault("leader-killed", static cluster => SignalLeader(cluster, Signal.Kill)),
        Fault("leader-stopped", static cluster => SignalLeader(cluster, Signal.Stop)),
        Fault("leader-ended", EndLeaderAsync),
        Fault("all-killed", static cluster => cluster.RestartAsync()),
        new("mass-deletion", DeleteAsync) { PrepareAsync = CreateEphemeralsAsync },
        new("large-value", ReadLargeValueAsync) { PrepareAsync = WatchAsync },
        new("large-writes", WriteLargeValuesAsync) { PrepareAsync = WatchAsync },
    ];

    private static HerdCase Fault(string name, Func<LoadServer, Task> fault) => new(name, async (herd, token) =>
    {
        await fault(herd.Cluster);
        await HearLastAsync(herd, token);
    })
    {
        EndsMember = true,
        PrepareAsync = static async (herd, token) =>
        {
            await WatchAsync(herd, token);
            _ = WriteElsewhereAsync(herd.Operator, token);
            await Task.Delay(WarmUp, token);
        },
    };

    private static Task SignalLeader(LoadServer cluster, Signal signal)
    {
        Signals.Send(cluster.ProcessIds[0], signal);
        return Task.CompletedTask;
    }

    private static async Task EndLeaderAsync(LoadServer cluster)
    {
        using var leader = Process.GetProcessById(cluster.ProcessIds[0]);
        Signals.Send(leader.Id, Signal.Terminate);
        await leader.WaitForExitAsync();
    }

    private static async Task CreateEphemeralsAsync(Herd herd, CancellationToken token)
    {
        await herd.Operator.EnsurePathAsync(Herd.Path, cancellationToken: token);
        foreach (int[] burst in Enumerable.Range(0, Ephemerals).Chunk(WritesPerBurst))
        {
            await Task.WhenAll(burst.Select(async i =>
                await herd.Operator.CreateAsync($"{Herd.Path}/{i}", default, CreateMode.Ephemeral, null, token)));
        }

        await WatchAsync(herd, token);
    }

    private static async Task DeleteAsync(Herd herd, CancellationToken token)
    {
        await herd.Operator.DisposeAsync();
        do
            await ReadAsync(herd, token);
        while (await herd.Clients[0].ExistsAsync(Herd.Path, cancellationToken: token) is { NumChildren: > 0 });
        await HearLastAsync(herd, token);
    }

    private static async Task ReadLargeValueAsync(Herd herd, CancellationToken token)
    {
        await herd.Operator.SetAsync(Herd.Path, new byte[LargeBytes], token);
        await herd.FinishAsync((client, _) => ReadAsync(client, token));
    }

    private static Task WriteLargeValuesAsync(Herd herd, CancellationToken token)
    {
        byte[] data = new byte[LargeBytes];
        return herd.FinishAsync((client, _) => RepeatAsync(() => client.SetAsync("/", data, token).AsTask(), token));
    }

    private static async Task WatchAsync(Herd herd, CancellationToken token)
    {
        await herd.Operator.EnsurePathAsync(Herd.Path, cancellationToken: token);
        await ReadAsync(herd, token);
        herd.Watches = [.. herd.Clients.Select(client => WatchForLastAsync(client, token))];
        await ReadAsync(herd, token); // A client sends its requests in order, so its watch is armed now.
    }

    private static async Task WatchForLastAsync(CoordinationClient client, CancellationToken token)
    {
        await foreach (WatchEvent change in client.WatchAsync(Herd.Path, new WatchOptions { Recursive = true }, token))
        {
            bool isTold = change.Path == Last;
            if (change is { Type: WatchEventType.Changed } && Last.IsAtOrBelow(change.Path))
                await RepeatAsync(async () => isTold = await client.ExistsAsync(Last, token) is not null, token);
            if (isTold)
                return;
        }

        throw new InvalidOperationException("A watch has ended before its last event.");
    }

    private static async Task HearLastAsync(Herd herd, CancellationToken token)
    {
        await RepeatAsync(() => herd.Clients[0].EnsurePathAsync(Last, cancellationToken: token).AsTask(), token);
        await herd.FinishAsync((_, number) => herd.Watches[number]);
    }

    private static Task ReadAsync(Herd herd, CancellationToken token) =>
        herd.EachAsync((client, _) => ReadAsync(client, token));

    // The answer follows all events of earlier writes.
    private static async Task ReadAsync(CoordinationClient client, CancellationToken token)
    {
        await RepeatAsync(() => client.SyncAsync(Herd.Path, token).AsTask(), token);
        await RepeatAsync(() => client.GetAsync(Herd.Path, token).AsTask(), token);
    }

    // These changes fire no watch, but a returning client has to be compared with all that it has missed.
    private static async Task WriteElsewhereAsync(CoordinationClient writer, CancellationToken token)
    {
        ZPath path = "/elsewhere/a/b";
        byte[] data = new byte[100];
        await writer.EnsurePathAsync(path, cancellationToken: token);
        using var bursts = new PeriodicTimer(BetweenBursts);
        while (await bursts.WaitForNextTickAsync(token))
        {
            await Task.WhenAll(Enumerable.Range(0, WritesPerBurst).Select(
                _ => RepeatAsync(() => writer.SetAsync(path, data, token).AsTask(), token)));
        }
    }

    private static async Task RepeatAsync(Func<Task> call, CancellationToken token)
    {
        while (true)
        {
            try
            {
                await call();
                return;
            }
            catch (CoordinationException)
            {
                await Task.Delay(TimeSpan.FromSeconds(1), token);
            }
        }
    }
}
