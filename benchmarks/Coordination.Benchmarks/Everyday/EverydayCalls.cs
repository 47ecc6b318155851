using BenchmarkDotNet.Attributes;
using Coordination.Transports.InMemory;

namespace Coordination.Benchmarks.Everyday;

/// <summary>The calls that recipes are made of, on a parent with 1,000 children.</summary>
[MemoryDiagnoser]
public class EverydayCalls
{
    public const int Rounds = World.ZnodesPerDirectory;

    private static readonly ZPath Parent = "/app";
    private static readonly ZPath Contender = Parent / "lock-";
    private static readonly ZPath[] Children = [.. World.ZnodesIn(Parent)];

    private InMemoryEnsemble _ensemble = null!; // Set before the first benchmark runs.
    private CoordinationClient _client = null!; // Set before the first benchmark runs.
    private CreateOptions? _options;

    [ParamsAllValues]
    public Surroundings Surroundings { get; set; }

    [GlobalSetup]
    public async Task SetupAsync()
    {
        _ensemble = InMemoryEnsemble.Start(new() { EnforceQuota = true });
        _client = await CoordinationClient.ConnectAsync(_ensemble.Transport);
        await SurroundAsync();
        foreach (ZPath path in Children.Prepend(Parent))
            await _client.CreateAsync(path, World.Data, options: _options);
    }

    [GlobalCleanup]
    public async Task CleanupAsync()
    {
        await _client.DisposeAsync();
        await _ensemble.DisposeAsync();
    }

    [Benchmark(OperationsPerInvoke = Rounds)]
    public async Task SetAsync()
    {
        foreach (ZPath path in Children)
            await _client.SetAsync(path, World.Data);
    }

    [Benchmark(OperationsPerInvoke = Rounds)]
    public async Task CheckAndSetAsync()
    {
        foreach (ZPath path in Children)
            await _client.Transaction().Check(Parent).Set(path, World.Data).CommitAsync();
    }

    [Benchmark(OperationsPerInvoke = Rounds)]
    public async Task CreateAndDeleteAsync()
    {
        for (int i = 0; i < Rounds; i++)
            await _client.DeleteAsync(await ContendAsync());
    }

    [Benchmark(OperationsPerInvoke = Rounds)]
    public async Task ListAsync()
    {
        for (int i = 0; i < Rounds; i++)
            await _client.GetChildrenAsync(Parent);
    }

    [Benchmark(OperationsPerInvoke = Rounds)]
    public async Task CreateListAndDeleteAsync()
    {
        for (int i = 0; i < Rounds; i++)
        {
            ZPath own = await ContendAsync();
            await _client.GetChildrenAsync(Parent);
            await _client.DeleteAsync(own);
        }
    }

    private ValueTask<ZPath> ContendAsync() =>
        _client.CreateAsync(Contender, World.Data, CreateMode.EphemeralSequential, _options);

    private async Task SurroundAsync()
    {
        if (Surroundings == Surroundings.Watch)
        {
            await _client.WatchAsync("/config", new() { Recursive = true }).GetAsyncEnumerator().MoveNextAsync();
        }
        else if (Surroundings == Surroundings.Quota)
        {
            ZPath quota = await _client.CreateAsync($"/zookeeper/quota{Parent}");
            await _client.CreateAsync(quota / "zookeeper_limits", "count=-1,bytes=-1=;countHardLimit=9999"u8.ToArray());
            await _client.CreateAsync(quota / "zookeeper_stats");
        }
        else if (Surroundings == Surroundings.Acl)
        {
            await _client.AddAuthAsync("digest", "app:secret"u8.ToArray());
            _options = new() { Acl = Acl.CreatorAll };
        }
    }
}
