namespace Coordination.Interop.Tests.Replicas;

/// <summary>Three replicas that are one cluster, each a process of its own.</summary>
internal sealed class ReplicaCluster : IAsyncDisposable
{
    public const int Size = 3;
    public const string AutoJoinFlag = "--auto-join";

    /// <param name="folder">A folder for the secret of the cluster.</param>
    /// <param name="network">The network.</param>
    /// <param name="disks">The disk of each replica.</param>
    public ReplicaCluster(DirectoryInfo folder, IReplicaNetwork network, IEnumerable<FaultyDisk> disks)
    {
        string secret = Path.Combine(folder.FullName, "secret");
        File.WriteAllText(secret, Guid.NewGuid().ToString());
        Network = network;
        Replicas = [.. disks.Select((disk, i) => new ReplicaProcess(i, network, disk, secret))];
    }

    public IReadOnlyList<ReplicaProcess> Replicas { get; }

    public IReplicaNetwork Network { get; }

    /// <summary>Further flags of each server.</summary>
    public string[] Flags { get; init; } = [];

    /// <summary>Whether a replica with an empty directory replaces the member with its number.</summary>
    public bool JoinsByItself => Flags.Contains(AutoJoinFlag);

    /// <summary>As clients take it: all of them.</summary>
    public string ConnectString => string.Join(',', Replicas.Select(replica => replica.ConnectString));

    /// <summary>What all of them have logged lately.</summary>
    public string Errors => string.Join('\n', Replicas.Select((replica, i) => $"Replica {i + 1}:\n{replica.Errors}"));

    /// <summary>Starts all for the first time, and waits until they serve.</summary>
    public async Task FoundAsync()
    {
        // All must name the same members when they found the cluster; later each may reach the others by its own ways.
        string founders = Describe(Network.AddressOf);
        foreach (ReplicaProcess replica in Replicas)
            replica.Start(founders, Flags);
        await WaitUntilServingAsync();
        if (PeersOf(0) == founders)
            return;
        foreach (ReplicaProcess replica in Replicas)
            await replica.KillAsync();
        for (int i = 0; i < Size; i++)
            Start(i);
        await WaitUntilServingAsync();
    }

    /// <summary>Starts a replica that has ended.</summary>
    public void Start(int replica) => Replicas[replica].Start(PeersOf(replica), Flags);

    /// <summary>The place of the one that leads; null while there is none.</summary>
    public async Task<int?> FindLeaderAsync()
    {
        int leader = Array.IndexOf(await FindModesAsync(), "leader");
        return leader < 0 ? null : leader;
    }

    /// <summary>Waits until each replica serves clients, and returns how long that took.</summary>
    public Task<TimeSpan> WaitUntilServingAsync() => Pace.WaitUntilAsync(
        async () =>
        {
            RequireAllRunning();
            return !(await FindModesAsync()).Contains(null);
        },
        "A replica does not serve.");

    /// <summary>Waits until each replica has applied all writes that one of them has now.</summary>
    public async Task WaitUntilCaughtUpAsync()
    {
        long? newest = null;
        await Pace.WaitUntilAsync(
            async () =>
            {
                RequireAllRunning();
                long?[] zxids = await Task.WhenAll(Replicas.Select(replica => replica.FindZxidAsync()));
                if (zxids.Contains(null))
                    return false;
                newest ??= zxids.Max();
                return zxids.Min() >= newest;
            },
            "A replica does not catch up.");
    }

    /// <summary>Fails if a replica has ended by itself. Call it before a kill, which would hide that.</summary>
    public void RequireAllRunning() =>
        Assert.False(Replicas.Any(replica => replica.HasExited), "A replica has ended without a reason.");

    public async ValueTask DisposeAsync()
    {
        foreach (ReplicaProcess replica in Replicas)
            await replica.DisposeAsync();
    }

    /// <summary>Addresses as the command line has them.</summary>
    private static string Describe(Func<int, string> addressOf) =>
        string.Join(',', Enumerable.Range(0, Size).Select(i => $"{i + 1}={addressOf(i)}"));

    private string PeersOf(int replica) => Describe(to => Network.Route(replica, to));

    private Task<string?[]> FindModesAsync() => Task.WhenAll(Replicas.Select(replica => replica.FindModeAsync()));
}
