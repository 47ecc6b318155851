namespace Coordination.Interop.Tests.Replicas;

/// <summary>The faults of a cluster. Each one ends with everything mended, and every replica started.</summary>
internal sealed class ClusterFaults(ReplicaCluster cluster, ClusterWork work, Random random)
{
    private const string Killed = "killed";
    private const string Frozen = "frozen";
    private const string Isolated = "cut off until it stops serving";
    private const string OneWay = "cut one way";
    private const string Deserted = "cut from its clients";
    private const string Filled = "full file system";
    private const string Replaced = "lost disk";
    private const string Blackout = "power cut for all";
    private const string FailingSync = "failing sync";

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(100);

    /// <summary>The faults that each run does to a leader.</summary>
    public static string[] OfLeader => [Killed, Frozen];

    /// <summary>The faults that the kernel makes real, if the cluster runs in network namespaces.</summary>
    public static string[] OfKernel => [Isolated, OneWay, Deserted, Filled];

    /// <summary>The faults that show whether answered writes were synced, if the cluster has faulty disks.</summary>
    public static string[] OfDisk => [Blackout, FailingSync];

    /// <summary>The faults that a cluster survives only with <see cref="ReplicaCluster.AutoJoinFlag"/>.</summary>
    public static string[] OfAutoJoin => [Replaced];

    /// <summary>All that can be done to a replica.</summary>
    public IEnumerable<(string Name, Func<int, Task> Deed)> For(int victim)
    {
        yield return (Killed, KillAsync);
        yield return (Killed, KillAsync);
        yield return ("all killed", _ => KillAllAsync());
        yield return (Frozen, FreezeAsync);
        yield return ("cut off", replica => CutAsync([.. From(replica), .. To(replica)]));
        yield return (OneWay, replica => CutAsync([(replica, Other(replica))]));
        yield return ("ended", EndAsync);
        yield return ("one frozen, one killed", FreezeAndKillAsync);
        if (cluster.Network.LosesPackets)
        {
            yield return (Isolated, IsolateAsync);
            yield return ("hears no replica", replica => CutAsync(To(replica)));
            yield return ("is heard by no replica", replica => CutAsync(From(replica)));
            yield return (Deserted, DesertAsync);
        }

        if (cluster.JoinsByItself)
            yield return (Replaced, ReplaceAsync);
        if (cluster.Replicas[victim].Disk.IsSmall)
            yield return (Filled, FillAsync);
        if (!cluster.Replicas[victim].Disk.IsFaulty)
            yield break;
        yield return ("power cut", CutPowerAsync);
        yield return (Blackout, _ => CutAllPowerAsync());
        yield return ("full disk", replica => FailDiskAsync(replica, cluster.Replicas[replica].Disk.SetFull));
        yield return (FailingSync, replica => FailDiskAsync(replica, cluster.Replicas[replica].Disk.SetFailing));
    }

    /// <summary>Waits for a drawn time.</summary>
    /// <param name="mostTicks">The limit, in tenths of a second.</param>
    public async Task WaitAsync(int mostTicks)
    {
        if (random.Next(mostTicks) is > 0 and int ticks)
            await Pace.WaitAsync(ticks * Tick);
    }

    private static int Other(int replica) => (replica + 1) % ReplicaCluster.Size;

    private static (int, int)[] From(int replica) => [(replica, Other(replica)), (replica, Other(Other(replica)))];

    private static (int, int)[] To(int replica) => [(Other(replica), replica), (Other(Other(replica)), replica)];

    private async Task KillAsync(int replica)
    {
        await cluster.Replicas[replica].KillAsync();
        await WaitAsync(30);
        cluster.Start(replica);
    }

    private async Task KillAllAsync()
    {
        foreach (ReplicaProcess replica in cluster.Replicas)
            await replica.KillAsync();
        for (int i = 0; i < ReplicaCluster.Size; i++)
            cluster.Start(i);
    }

    private async Task FreezeAsync(int replica)
    {
        await cluster.Replicas[replica].FreezeAsync();
        await WaitAsync(80);
        await cluster.Replicas[replica].ThawAsync();
    }

    private async Task FreezeAndKillAsync(int replica)
    {
        await cluster.Replicas[replica].FreezeAsync();
        await KillAsync(Other(replica));
        await cluster.Replicas[replica].ThawAsync();
    }

    private Task CutAsync((int From, int To)[] links) => cluster.Network.CutAsync(links, random, () => WaitAsync(80));

    /// <summary>A replica that reaches no other stops serving, and the other two go on.</summary>
    private Task IsolateAsync(int replica) => CutUntilSilentAsync(replica, [.. From(replica), .. To(replica)]);

    /// <summary>Clients that no longer reach their replica go on at another.</summary>
    private Task DesertAsync(int replica)
    {
        (int, int)[] both = [(replica, IReplicaNetwork.Clients), (IReplicaNetwork.Clients, replica)];
        return CutUntilSilentAsync(replica, random.Next(3) is < 2 and int way ? [both[way]] : both);
    }

    private Task CutUntilSilentAsync(int replica, (int From, int To)[] links) =>
        cluster.Network.CutAsync(links, random, async () =>
        {
            await Pace.WaitUntilAsync(
                async () => await cluster.Replicas[replica].FindModeAsync() is null,
                $"Replica {replica + 1} serves although it is cut off.");
            await work.WaitForWriteAsync();
            await WaitAsync(50);
        });

    private async Task EndAsync(int replica)
    {
        Assert.Equal(0, await cluster.Replicas[replica].EndAsync());
        await cluster.Replicas[replica].KillAsync();
        cluster.Start(replica);
    }

    /// <summary>A replica with an empty disk takes the place of its predecessor, and votes again.</summary>
    private async Task ReplaceAsync(int replica)
    {
        ReplicaProcess lost = cluster.Replicas[replica];
        await lost.KillAsync();
        lost.Disk.Replace();
        cluster.Start(replica);
        await Pace.WaitUntilAsync(
            async () => await lost.FindModeAsync() is not null && await lost.CountVotersAsync() == ReplicaCluster.Size,
            $"Replica {replica + 1} does not vote again.");
    }

    private async Task CutPowerAsync(int replica)
    {
        await cluster.Replicas[replica].KillAsync();
        cluster.Replicas[replica].Disk.LoseUnsynced(random);
        await WaitAsync(10);
        cluster.Start(replica);
    }

    private async Task CutAllPowerAsync()
    {
        await Task.WhenAll(cluster.Replicas.Select(static replica => replica.KillAsync()));
        foreach (ReplicaProcess replica in cluster.Replicas)
            replica.Disk.LoseUnsynced(random);
        for (int i = 0; i < ReplicaCluster.Size; i++)
            cluster.Start(i);
    }

    /// <summary>A replica whose disk fails ends by itself, and says so by its exit status.</summary>
    private async Task FailDiskAsync(int replica, Action<bool> set)
    {
        ReplicaProcess failing = cluster.Replicas[replica];
        set(true);
        Assert.Equal(1, await failing.WaitForExitAsync());
        await failing.KillAsync();
        failing.Disk.LoseUnsynced(random);
        set(false);
        cluster.Start(replica);
    }

    /// <summary>
    /// Another program takes all room, also what the replica frees. The replica ends when the prepared files of its log
    /// are used up, and the other two go on. A start without room ends too, and damages nothing.
    /// </summary>
    private async Task FillAsync(int replica)
    {
        ReplicaProcess failing = cluster.Replicas[replica];
        for (int starts = random.Next(1, 3); starts > 0; starts--)
        {
            failing.Disk.Fill();
            await work.WriteBallastAsync(isEnough: () =>
            {
                failing.Disk.Fill();
                return failing.HasExited;
            });
            Assert.Equal(1, await failing.WaitForExitAsync());
            await failing.KillAsync();
            await work.WaitForWriteAsync();
            if (starts == 1)
                failing.Disk.MakeRoom();
            cluster.Start(replica);
        }
    }
}
