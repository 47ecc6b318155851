namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// Lets clients work on a cluster under faults, in rounds. Each round is judged and then forgotten, so a long run needs
/// no more memory than a short one.
/// </summary>
internal static class ClusterTrial
{
    // A long run leaves most of the processor to others: only its first round, and one in so many, is at full pace.
    private const int BriskRounds = 8;

    // A scale of 10 is 20 seconds, one of 1,800 an hour.
    private static readonly TimeSpan Time = TimeSpan.FromSeconds(2 * Math.Max(3, TestScale.Factor));
    private static readonly TimeSpan Round = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan BriskPause = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan CalmPause = TimeSpan.FromMilliseconds(25);

    private static int Seed => int.TryParse(Environment.GetEnvironmentVariable("COORDINATION_SEED"), out int seed)
        ? seed : Random.Shared.Next();

    /// <summary>Founds the cluster and tries it. Prints the faults survived, and what led to a failure.</summary>
    /// <param name="cluster">The cluster.</param>
    /// <param name="isLarge">Whether it has a <see cref="LargeTree"/> too.</param>
    public static Task RunAsync(ReplicaCluster cluster, bool isLarge = false) =>
        RunAsync(cluster, cluster.FoundAsync, static () => Task.CompletedTask, isLarge);

    /// <summary>Tries a founded cluster that has other clients too, and then lets them judge it.</summary>
    public static Task RageAsync(ReplicaCluster cluster, Func<Task> judge) =>
        RunAsync(cluster, static () => Task.CompletedTask, judge, isLarge: false);

    private static async Task RunAsync(ReplicaCluster cluster, Func<Task> begin, Func<Task> end, bool isLarge)
    {
        int seed = Seed;
        TestLog.Print($"Three replicas under faults: seed {seed}.");
        var havoc = new ClusterHavoc(cluster, seed);
        try
        {
            await begin();
            await using LargeTree? large = isLarge ? await LargeTree.CreateAsync(cluster, seed) : null;
            TimeSpan until = Pace.Now + Time;
            for (int round = 0; Pace.Now < until; round++)
            {
                TimeSpan pause = round % BriskRounds == 0 ? BriskPause : CalmPause;
                await using ClusterWork work = await ClusterWork.StartAsync(
                    cluster.ConnectString, $"/round-{round}", pause, unchecked(seed + (round << 8)));
                Task faults = havoc.RageAsync(work, Time < Round ? Time : Round); // A short rest may see no lock.
                await (large?.ChangeDuringAsync(faults) ?? faults);
                TestLog.Print($"Round {round + 1}: {await work.EndAsync()}.");
                await cluster.WaitUntilCaughtUpAsync();
            }

            await end();
            cluster.RequireAllRunning();
            if (large is not null)
                TestLog.Print(large.Report);
        }
        catch
        {
            TestLog.Print($"{havoc.Story}\n{cluster.Errors}");
            throw;
        }
        finally
        {
            TestLog.Print(havoc.Report);
        }
    }
}
