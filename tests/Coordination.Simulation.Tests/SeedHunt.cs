#if COORDINATION_PLANTED_BUGS
using System.Reflection;
using Coordination.Internal;
using Coordination.Raft.Internal;

namespace Coordination.Simulation.Tests;

/// <summary>Looks for the first seed by which a planted bug is found.</summary>
internal static class SeedHunt
{
    /// <summary>
    /// The collection of all tests that plant bugs. One is planted for the whole process, so they run one by one.
    /// </summary>
    public const string Alone = "Planted bugs";

    private const int MostSeeds = 2000;

    /// <summary>The names of the bugs that a class has.</summary>
    public static IEnumerable<string> BugsOf(Type planted) =>
        planted.GetFields(BindingFlags.Public | BindingFlags.Static)
            .Where(bug => bug.IsLiteral).Select(bug => (string)bug.GetRawConstantValue()!); // They are constants.

    /// <summary>Switches a bug on, in whichever list it stands, until the result is disposed.</summary>
    public static IDisposable Plant(string bug) => new Planting(bug);

    /// <summary>Plants a bug, and fails if no seed finds it.</summary>
    /// <param name="bug">The bug.</param>
    /// <param name="run">What one seed runs; it throws where it finds something.</param>
    public static void Run(string bug, Action<ulong> run)
    {
        for (ulong seed = 1; seed <= MostSeeds; seed++)
        {
            if (FindWith(bug, () => run(seed)) is not { } found)
                continue;
            run(seed); // Without the bug it must pass.
            Assert.False(
                found is NullReferenceException or IndexOutOfRangeException or KeyNotFoundException
                    or InvalidCastException or ArgumentException,
                $"No check has found '{bug}': {found}");
            TestLog.Print($"{bug} -> seed {seed}: {found.Message.Split('\n')[0]}");
            return;
        }

        Assert.Fail($"{MostSeeds} seeds do not find '{bug}'.");
    }

    private static Exception? FindWith(string bug, Action run)
    {
        using IDisposable planted = Plant(bug);
        return Record.Exception(run);
    }

    // The Raft core refers to no other package, and so has a switch of its own.
    private sealed class Planting : IDisposable
    {
        public Planting(string bug) => PlantedBugs.Active = PlantedRaftBugs.Active = bug;

        public void Dispose() => PlantedBugs.Active = PlantedRaftBugs.Active = null;
    }
}
#endif
