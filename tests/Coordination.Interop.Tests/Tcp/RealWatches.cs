using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Tcp;

/// <summary>Opens watches at a real server, and waits for their events.</summary>
internal static class RealWatches
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    public static async Task<ZPath> MakeAsync(CoordinationClient client) =>
        await client.CreateAsync("/w-", mode: CreateMode.PersistentSequential);

    public static async Task<IAsyncEnumerator<WatchEvent>> WatchAsync(
        CoordinationClient client, ZPath path, bool isRecursive)
    {
        IAsyncEnumerator<WatchEvent> events =
            client.WatchAsync(path, new WatchOptions { Recursive = isRecursive }).GetAsyncEnumerator();
        Assert.Equal(WatchEventType.Armed, (await NextAsync(events)).Type);
        return events;
    }

    public static async Task<WatchEvent> NextAsync(IAsyncEnumerator<WatchEvent> events)
    {
        Assert.True(await events.MoveNextAsync().AsTask().WaitAsync(Patience, TimeProvider.System));
        return events.Current;
    }

    public static Task<WatchEvent> FiredAsync(OneShotWatch watch) =>
        watch.FiredAsync().AsTask().WaitAsync(Patience, TimeProvider.System);

    public static ValueTask<CoordinationClient> ConnectAsync(string connectString) =>
        CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(connectString)), RealZooKeeper.Patient);
}
