using Coordination.Simulation.Tests.Workloads;
using Coordination.Testing;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>Clients and recipes above three replicas, and clients above five.</summary>
public sealed class ReplicatedRecipeTests
{
    private static readonly bool IsThorough = TestScale.Factor > 1;

    public static TheoryData<string> Recipes => [.. ReplicatedWorld.All.Keys];

    [Theory, MemberData(nameof(Recipes))]
    public Task A_recipe_keeps_its_promises_while_leaders_are_killed(string recipe) => Sweep.RunAsync(
        $"Recipe {recipe} above replicas",
        IsThorough ? 10 : 1,
        ReplicatedWorld.All[recipe],
        ReplicatedWorld.OptionsOf(recipe),
        FreshSeeds.First);

    [Fact]
    public Task Clients_above_replicas_keep_every_promise() => Sweep.RunAsync(
        "Clients above replicas", IsThorough ? 30 : 3, World.RunAboveClusterAsync, World.Options);

    [Fact]
    public Task Clients_above_replicas_keep_every_promise_with_the_seeds_of_this_commit()
    {
        TestScale.SkipIfQuick();

        // Without a commit's seed, these must not repeat the fixed ones.
        ulong first = FreshSeeds.OfCommit + 1_000_000;
        return Sweep.RunAsync("Clients above replicas, fresh", 10, World.RunAboveClusterAsync, World.Options, first);
    }

    [Fact]
    public async Task Busy_clients_above_replicas_keep_every_promise()
    {
        long operations = 0;
        SimulationOptions options = World.Options;
        options.RealTimeLimit = TimeSpan.FromMinutes(20); // .ci/run gives its fresh seeds only the idle time.
        IReadOnlyList<SimulationReport> reports = await Sweep.RunAsync(
            "Busy clients above replicas", 30, RunAsync, options, FreshSeeds.First, quickSeeds: 2);

        TestLog.Print($"{operations} operations, {FaultTally.Of(reports)}.");
        Assert.InRange(operations / reports.Count, BusyClients.Operations / 2, 2 * BusyClients.Operations);

        async Task RunAsync(Testing.Simulation simulation)
        {
            await World.RunAboveBusyClusterAsync(simulation);
            Interlocked.Add(ref operations, simulation.History.Operations.Count);
        }
    }

    [Fact]
    public Task Clients_above_replicas_that_apply_slowly_keep_every_promise()
    {
        TestScale.SkipIfQuick();
        return Sweep.RunAsync("Clients above slow replicas", 5, World.RunAboveSlowClusterAsync, World.Options);
    }

    [Fact]
    public Task Short_sessions_of_replicas_that_are_cut_off_do_not_end_early() => Sweep.RunAsync(
        "Short sessions above replicas", 5, ShortSessionWorld.RunAsync, World.Options, quickSeeds: 1);

    [Fact]
    public Task Clients_above_five_replicas_keep_every_promise()
    {
        TestScale.SkipIfQuick();
        return Sweep.RunAsync("Clients above five replicas", 5, World.RunAboveFiveAsync, World.Options);
    }

    [Fact]
    public Task Clients_keep_every_promise_although_messages_of_replicas_stray() => Sweep.RunAsync(
        "Clients above stray messages", 4, World.RunAboveStrayMessagesAsync, World.Options, quickSeeds: 1);

    [Fact]
    public Task Clients_keep_every_promise_although_replicas_meet_shortages() => Sweep.RunAsync(
        "Clients above shortages", 10, World.RunAboveShortagesAsync, World.Options, quickSeeds: 1);

    [Fact]
    public Task A_replica_gets_its_snapshot_soon_after_the_shortages_have_ended() => Sweep.RunAsync(
        "Snapshots after shortages", 30, ShortageWorld.RunAsync, World.Options, quickSeeds: 2);

    [Fact]
    public Task Clients_keep_every_promise_although_disks_misdirect_writes() => Sweep.RunAsync(
        "Clients above misdirected writes", 4, World.RunAboveMisdirectedWritesAsync, World.Options, quickSeeds: 1);
}
