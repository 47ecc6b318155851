using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>A server keeps a container that never had a child. With a path per order, they pile up.</summary>
public sealed class UnusedContainerTests
{
    public static MatrixTheoryData<string, int> Cases => new(["lock", "writer", "semaphore", "election"], [0, 10]);

    [Theory, MemberData(nameof(Cases))]
    public void A_first_contender_leaves_nothing_behind_whenever_it_is_cancelled(string kind, int parentBytes)
    {
        var world = new InMemoryClient();
        CoordinationClient client = world.ConnectOver(new ObstructedTransport(world.Ensemble.Transport));
        world.Finish(client.CreateAsync("/orders", new byte[parentBytes]));
        Task<bool> seesHelper = client.WatchAsync("/orders/coordination-unused")
            .AnyAsync(static change => change.Type == WatchEventType.NodeCreated).AsTask();

        Task use;
        int steps = 0;
        do
        {
            using var cancel = new CancellationTokenSource();
            use = UseAsync(client, kind, $"/orders/{++steps}/line", cancel.Token);
            for (int step = 0; step < steps; step++)
                world.Clock.RunOne();
            cancel.Cancel();
            world.Clock.RunPosted();
        }
        while (use.IsCanceled);

        for (int second = 0; second < 250; second++)
            world.Clock.PassMs(1_000);
        Assert.True(use.IsCompletedSuccessfully && steps > 1);
        Assert.False(seesHelper.IsCompleted);
        Assert.Empty(world.Finish(client.GetChildrenAsync("/orders")).Names);
    }

    private static async Task UseAsync(CoordinationClient client, string kind, ZPath path, CancellationToken token)
    {
        ILease lease = kind switch
        {
            "lock" => await client.Lock(path).AcquireAsync(token).ConfigureAwait(false),
            "writer" => await client.ReadWriteLock(path).AcquireWriteAsync(token).ConfigureAwait(false),
            "semaphore" => await client.Semaphore(path, 2).AcquireAsync(token).ConfigureAwait(false),
            _ => await client.Election(path).WaitAsync(token).ConfigureAwait(false),
        };
        await lease.DisposeAsync().ConfigureAwait(false);
    }
}
