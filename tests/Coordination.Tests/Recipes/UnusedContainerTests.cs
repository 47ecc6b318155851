using Coordination.Recipes.Naming;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>A server keeps a container that never had a child. With a path per order, they pile up.</summary>
public sealed class UnusedContainerTests
{
    public static MatrixTheoryData<string, int> Cases => new(
        ["lock", "writer", "semaphore", "election", "member", "instance", "barrier"], [0, 10]);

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
            if (kind == "barrier") // A cancelled call may have closed it, too.
                world.Finish(client.Barrier($"/orders/{steps}/line").OpenAsync());
        }
        while (use.IsCanceled);

        for (int second = 0; second < 250; second++)
            world.Clock.PassMs(1_000);
        Assert.True(use.IsCompletedSuccessfully && steps > 1);
        Assert.False(seesHelper.IsCompleted);
        Assert.Empty(world.Finish(client.GetChildrenAsync("/orders")).Names);
    }

    [Fact]
    public void A_first_member_that_is_refused_leaves_nothing_behind()
    {
        var world = new InMemoryClient();
        int creates = 0;
        CoordinationClient client = world.ConnectOver(new ObstructedTransport(world.Ensemble.Transport)
        {
            Refuses = request => request is CreateRequest { Path.Value: "/group/a" } && ++creates > 1
                ? ErrorCode.QuotaExceeded : null,
        });

        world.Rejects(client.Group("/group").JoinAsync("a"));
        for (int second = 0; second < 250; second++)
            world.Clock.PassMs(1_000);

        Assert.Null(world.Finish(client.ExistsAsync("/group")));
    }

    private static async Task UseAsync(CoordinationClient client, string kind, ZPath path, CancellationToken token)
    {
        if (kind == "barrier")
        {
            await client.Barrier(path).CloseAsync(token).ConfigureAwait(false);
            return;
        }

        var instance = new ServiceInstance { Name = "orders", Address = "10.0.0.1", Port = 80 };
        IAsyncDisposable lease = kind switch
        {
            "lock" => await client.Lock(path).AcquireAsync(token).ConfigureAwait(false),
            "writer" => await client.ReadWriteLock(path).AcquireWriteAsync(token).ConfigureAwait(false),
            "semaphore" => await client.Semaphore(path, 2).AcquireAsync(token).ConfigureAwait(false),
            "member" => await client.Group(path).JoinAsync("a", token).ConfigureAwait(false),
            "instance" => await client.Services(path).RegisterAsync(instance, token).ConfigureAwait(false),
            _ => await client.Election(path).WaitAsync(token).ConfigureAwait(false),
        };
        await lease.DisposeAsync().ConfigureAwait(false);
    }
}
