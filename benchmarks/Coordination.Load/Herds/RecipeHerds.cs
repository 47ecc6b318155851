namespace Coordination.Load.Herds;

/// <summary>All clients use one recipe at once. The requests per client show whether it makes them stampede.</summary>
internal static class RecipeHerds
{
    private const int Permits = 5;

    public static HerdCase[] All { get; } =
    [
        Lease("lock", static async (client, _, token) => await client.Lock(Herd.Path).AcquireAsync(token)),
        Lease("read-write-lock", static async (client, number, token) => number % 10 == 0
            ? await client.ReadWriteLock(Herd.Path).AcquireWriteAsync(token)
            : await client.ReadWriteLock(Herd.Path).AcquireReadAsync(token)),
        Lease("semaphore", static async (client, _, token) =>
            await client.Semaphore(Herd.Path, Permits).AcquireAsync(token)),
        new("resize", ResizeAsync),
        Lease("election", static async (client, _, token) => await client.Election(Herd.Path).WaitAsync(token)),
        Each("counter", static async (client, _, token) => await client.Counter(Herd.Path).AddAsync(1, token)),
        Each("ids", static async (client, _, token) => await client.IdGenerator(Herd.Path).NextAsync(token)),
        Each("publish", static async (client, number, token) =>
            await client.ConfigPublisher(Herd.Path).PublishAsync($"{number}", token)),
        Each("queue", static async (client, _, token) =>
        {
            await client.Queue(Herd.Path).PutAsync("item", token);
            await (await client.Queue(Herd.Path).TakeAsync(token)).CompleteAsync(token);
        }),
        new("group", static (herd, token) => herd.FinishAsync(async (client, number) =>
        {
            await client.Group(Herd.Path).JoinAsync($"{number}", token);
            await client.Group(Herd.Path).WatchAsync(token)
                .FirstAsync(view => view.Members.Count == herd.Clients.Count, token);
        })),
        new("barrier", static (herd, token) => herd.FinishAsync(async (client, _) =>
            await (await client.DoubleBarrier(Herd.Path, herd.Clients.Count).EnterAsync(token)).LeaveAsync(token))),
    ];

    private static HerdCase Each(string name, Func<CoordinationClient, int, CancellationToken, Task> work) =>
        new(name, (herd, token) => herd.FinishAsync((client, number) => work(client, number, token)));

    private static HerdCase Lease(string name, Func<CoordinationClient, int, CancellationToken, Task<ILease>> take) =>
        Each(name, async (client, number, token) => await (await take(client, number, token)).DisposeAsync());

    // The first holders keep their permits until all others wait.
    private static async Task ResizeAsync(Herd herd, CancellationToken token)
    {
        await herd.Operator.EnsurePathAsync(Herd.Path, cancellationToken: token);
        Task resized = ResizeWhenAllWaitAsync();
        await herd.FinishAsync(async (client, _) =>
        {
            await using ILease permit = await client.Semaphore(Herd.Path, Permits).AcquireAsync(token);
            await resized;
        });

        async Task ResizeWhenAllWaitAsync()
        {
            while (await herd.Operator.GetAllChildrenNumberAsync(Herd.Path, token) < herd.Clients.Count)
                await Task.Delay(100, token);
            await herd.Operator.Semaphore(Herd.Path, Permits).ResizeAsync(Permits + 1, token);
        }
    }
}
