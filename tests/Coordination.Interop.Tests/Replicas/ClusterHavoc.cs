namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// Does to a cluster what machines, networks and disks do, one thing after the other, and makes it well again each
/// time. The one that leads is hit as often as both others.
/// </summary>
internal sealed class ClusterHavoc
{
    private const int LinesOfStory = 200;
    private static readonly TimeSpan Blink = TimeSpan.FromMilliseconds(10);

    private readonly ReplicaCluster _cluster;
    private readonly Random _random;
    private readonly SurvivedFaults _survived = new();
    private readonly RecentLines _story = new(LinesOfStory);

    // The most important faults come first, so that a short run has each of them.
    private readonly Queue<string> _due;

    public ClusterHavoc(ReplicaCluster cluster, int seed)
    {
        (_cluster, _random) = (cluster, new Random(seed));
        string[] ofKernel = cluster.Network.LosesPackets ? ClusterFaults.OfKernel : [];
        string[] ofDisk = cluster.Replicas.Any(replica => replica.Disk.IsFaulty) ? ClusterFaults.OfDisk : [];
        string[] ofMembers = cluster.JoinsByItself ? ClusterFaults.OfAutoJoin : [];
        _due = new Queue<string>([.. ClusterFaults.OfLeader, .. ofKernel, .. ofDisk, .. ofMembers]);
    }

    /// <summary>The faults that the cluster has survived.</summary>
    public string Report => _survived.ToString();

    /// <summary>What was done lately, for the message of a failure.</summary>
    public string Story => _story.ToString();

    /// <summary>Rages for a while; in the end all replicas serve.</summary>
    public async Task RageAsync(ClusterWork work, TimeSpan time)
    {
        var faults = new ClusterFaults(_cluster, work, _random);
        for (TimeSpan since = Pace.Now; Pace.Now - since < time || _due.Count > 0;)
        {
            int? leader = await _cluster.FindLeaderAsync();
            (string name, Func<int, Task> deed, int victim) = Draw(faults, leader);
            name += victim == leader ? ", leading" : "";
            _story.Add($"{name}: replica {victim + 1}");
            _cluster.RequireAllRunning();

            TimeSpan begun = Pace.Now;
            TimeSpan pause = await FindPauseAsync(work, deed(victim));
            TimeSpan lasted = Pace.Now - begun;
            TimeSpan recovery = await _cluster.WaitUntilServingAsync();
            _story.Add($"  {lasted.TotalSeconds:0.00} s, none written for {pause.TotalSeconds:0.00} s, "
                + $"all serve after {recovery.TotalSeconds:0.00} s");
            _survived.Add(name, lasted, pause, recovery);
            await faults.WaitAsync(10);
        }
    }

    /// <summary>The longest time without an answered write while something is done to the cluster.</summary>
    private static async Task<TimeSpan> FindPauseAsync(ClusterWork work, Task doing)
    {
        TimeSpan longest = TimeSpan.Zero;
        (int written, TimeSpan since) = (work.Written, Pace.Now);
        while (!doing.IsCompleted)
        {
            await Pace.WaitAsync(Blink);
            TimeSpan now = Pace.Now;
            longest = now - since > longest ? now - since : longest;
            if (work.Written != written)
                (written, since) = (work.Written, now);
        }

        await doing;
        return longest;
    }

    private (string Name, Func<int, Task> Deed, int Victim) Draw(ClusterFaults faults, int? leader)
    {
        _due.TryDequeue(out string? due);
        while (true)
        {
            int victim = _random.Next(ReplicaCluster.Size);
            if (_random.Next(2) == 0 || ClusterFaults.OfLeader.Contains(due))
                victim = leader ?? victim;
            (string Name, Func<int, Task> Deed)[] possible =
                [.. faults.For(victim).Where(fault => due is null || fault.Name == due)];
            if (possible.Length == 0)
                continue;
            (string name, Func<int, Task> deed) = possible[_random.Next(possible.Length)];
            return (name, deed, victim);
        }
    }
}
