namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// A tree that is large enough for bases, and a client that keeps changing it. Most writes go to a few large znodes,
/// so snapshots of changes follow each other quickly. The others ask for a new base after two or three snapshots.
/// </summary>
internal sealed class LargeTree : IAsyncDisposable
{
    private const int Znodes = 4_096;
    private const int ZnodeBytes = 5 << 10;
    private const int HotZnodes = 4;
    private const int HotBytes = 64 << 10;
    private const int WritesPerColdWrite = 40;
    private const int MostAtOnce = 64;

    private static readonly ZPath Root = "/large";
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(4);

    private readonly ReplicaCluster _cluster;
    private readonly CoordinationClient _client;
    private readonly Random _random;
    private readonly int[] _versions = new int[Znodes];
    private readonly HashSet<string> _seenFiles = [];

    private LargeTree(ReplicaCluster cluster, CoordinationClient client, int seed) =>
        (_cluster, _client, _random) = (cluster, client, new Random(seed));

    /// <summary>The numbers of files that the replicas were seen to have.</summary>
    public string Report => $"Seen on the disks: {CountSeen(".snap")} snapshots, {CountSeen("-0.base")} bases, "
        + $"{CountSeen("-1.base")} second copies.";

    /// <summary>Creates the znodes, and changes them until each replica has the second copy of a base.</summary>
    public static async Task<LargeTree> CreateAsync(ReplicaCluster cluster, int seed)
    {
        var tree = new LargeTree(cluster, await ClusterWork.ConnectAsync(cluster.ConnectString), seed);
        await tree.FillAsync().WaitAsync(2 * Pace.Patience, TimeProvider.System);
        return tree;
    }

    /// <summary>Changes the tree until a task has ended. Then every replica must have each write.</summary>
    public async Task ChangeDuringAsync(Task faults)
    {
        Task changing = ChangeUntilAsync(faults);
        await faults; // First, because the writer waits for ever if no replica comes back.
        await changing.WaitAsync(Pace.Patience, TimeProvider.System);
        foreach (ReplicaProcess replica in _cluster.Replicas)
            await CheckAsync(replica).WaitAsync(Pace.Patience, TimeProvider.System);
    }

    public ValueTask DisposeAsync() => _client.DisposeAsync();

    private static ZPath PathOf(int number) => Root / $"znode-{number}";

    private static byte[] DataOf(int number, int version)
    {
        byte[] data = new byte[number < HotZnodes ? HotBytes : ZnodeBytes];
        new Random(unchecked((version * Znodes) + number)).NextBytes(data);
        return data;
    }

    private static async Task ForAllAsync(Func<int, Task> request)
    {
        foreach (int[] numbers in Enumerable.Range(0, Znodes).Chunk(MostAtOnce))
            await Task.WhenAll(numbers.Select(number => ClusterWork.InsistAsync(() => request(number))));
    }

    private async Task FillAsync()
    {
        await ClusterWork.InsistAsync(async () => await _client.EnsurePathAsync(Root));
        await ForAllAsync(CreateAsync);
        await Pace.WaitUntilAsync(
            async () =>
            {
                for (int i = 0; i < MostAtOnce; i++)
                    await SetAsync(i % HotZnodes);
                LookAtDisks();
                return _cluster.Replicas.All(static replica => replica.Disk.FindSnapshotFiles("*-1.base").Length > 0);
            },
            "A replica writes no second copy of a base.");
    }

    private async Task CreateAsync(int number)
    {
        if (await _client.ExistsAsync(PathOf(number)) is null)
            await _client.CreateAsync(PathOf(number), DataOf(number, version: 0));
    }

    private async Task ChangeUntilAsync(Task end)
    {
        for (int writes = 1; !end.IsCompleted; writes++)
        {
            bool isCold = writes % WritesPerColdWrite == 0;
            await SetAsync(_random.Next(isCold ? Znodes : HotZnodes));
            if (isCold)
                LookAtDisks();
            await Pace.WaitAsync(Pause);
        }
    }

    // The version makes a repetition harmless. A refusal is right only if an earlier attempt has succeeded.
    private async Task SetAsync(int number)
    {
        int version = _versions[number]++;
        int attempts = 0;
        await ClusterWork.InsistAsync(async () =>
        {
            try
            {
                attempts++;
                await _client.SetAsync(PathOf(number), DataOf(number, version + 1), version);
            }
            catch (CoordinationException refusal) when (refusal.Code == ErrorCode.BadVersion)
            {
                Assert.True(attempts > 1, $"{PathOf(number)} does not have version {version}.");
            }
        });
    }

    private async Task CheckAsync(ReplicaProcess replica)
    {
        await using CoordinationClient reader = await ClusterWork.ConnectAsync(replica.ConnectString);
        await ClusterWork.InsistAsync(async () => await reader.SyncAsync(Root));
        await ForAllAsync(number => CheckAsync(reader, number));
    }

    private async Task CheckAsync(CoordinationClient reader, int number)
    {
        ZNode? found = await reader.TryGetAsync(PathOf(number));
        Assert.True(
            found is { } znode && znode.Stat.Version == _versions[number]
                && znode.Data.Span.SequenceEqual(DataOf(number, _versions[number])),
            $"{PathOf(number)} should have version {_versions[number]} and its data, but has {found?.Stat}.");
    }

    private void LookAtDisks() =>
        _seenFiles.UnionWith(_cluster.Replicas.SelectMany(static replica => replica.Disk.FindSnapshotFiles("*")));

    private int CountSeen(string ending) => _seenFiles.Count(name => name.EndsWith(ending, StringComparison.Ordinal));
}
