using BenchmarkDotNet.Attributes;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Counters;
using Coordination.Recipes.Locks;
using Coordination.Recipes.Queues;

namespace Coordination.Benchmarks.Everyday;

/// <summary>Recipes with many callers at once, or with a backlog.</summary>
[MemoryDiagnoser]
public class BusyRecipes
{
    public const int Calls = 1_000;
    public const int ImportedZnodes = 20_000;

    private static readonly ParallelOptions Callers = new() { MaxDegreeOfParallelism = 8 };

    private World _world = null!; // Set before the first benchmark runs.
    private int _imports;

    [GlobalSetup]
    public async Task SetupAsync() => _world = await World.EmptyAsync();

    [GlobalCleanup]
    public async Task CleanupAsync() => await _world.DisposeAsync();

    [Benchmark(OperationsPerInvoke = Calls)]
    public Task HandOverAsync() => Parallel.ForAsync(0, Calls, Callers, async (_, cancellationToken) =>
    {
        await using LockLease lease = await _world.Client.Lock("/lock").AcquireAsync(cancellationToken);
        await Task.Yield();
    });

    [Benchmark(OperationsPerInvoke = Calls)]
    public Task CountAsync()
    {
        AtomicCounter counter = _world.Client.Counter("/counter");
        return Parallel.ForAsync(0, Calls, Callers, async (_, token) => await counter.AddAsync(1, token));
    }

    [Benchmark(OperationsPerInvoke = Calls)]
    public async Task FillAndDrainAsync()
    {
        DistributedQueue queue = _world.Client.Queue("/queue");
        for (int i = 0; i < Calls; i++)
            await queue.PutAsync(World.Data);
        for (int i = 0; i < Calls; i++)
        {
            await using QueueItem item = await queue.TakeAsync();
            await item.CompleteAsync();
        }
    }

    [Benchmark(OperationsPerInvoke = ImportedZnodes)]
    public async Task ImportBesideCacheAsync()
    {
        ZPath root = await _world.Client.CreateAsync($"/i{_imports++}");
        await using ZnodeCache cache = await _world.Client.CacheAsync(root);
        foreach (int[] numbers in Enumerable.Range(1, ImportedZnodes).Chunk(ImportedZnodes / 4))
        {
            ICoordinationTransaction import = _world.Client.Transaction();
            foreach (int number in numbers)
                import.Create(root / $"{number}");
            await import.CommitAsync();
        }

        await cache.WatchChangesAsync().FirstAsync(_ => cache.Current[root / $"{ImportedZnodes}"] is not null);
    }
}
