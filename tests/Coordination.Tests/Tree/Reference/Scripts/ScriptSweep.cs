using System.Globalization;
using FsCheck;
using FsCheck.Fluent;

namespace Coordination.Tests.Tree.Reference.Scripts;

/// <summary>
/// Plays random scripts, and prints the seed that they are drawn from, whatever comes of it. With COORDINATION_SEED set
/// to it the same scripts are drawn again.
/// </summary>
internal static class ScriptSweep
{
    /// <param name="what">Who is compared.</param>
    /// <param name="scripts">How many scripts per scale; a tenth of them in a quick run.</param>
    /// <param name="options">What they are made of.</param>
    /// <param name="findDifference">Plays one; says where those compared differ first, and null where nowhere.</param>
    public static void Run(string what, int scripts, ScriptOptions options, Func<Script, string?> findDifference)
    {
        int scaled = TestScale.Cases(scripts, quick: scripts / 10);
        ulong seed = ulong.TryParse(
            Environment.GetEnvironmentVariable("COORDINATION_SEED"), CultureInfo.InvariantCulture, out ulong given)
            ? given
            : FreshSeeds.OfCommit;
        TestLog.Print($"{what}: {scaled} scripts of seed {seed}.");
        Check.One(
            SeededChecks.QuickFrom(seed).WithMaxTest(scaled),
            Prop.ForAll(ScriptGenerator.Scripts(options), script =>
            {
                string? difference = findDifference(script);
                return (difference is null).Label(difference ?? "");
            }));
    }
}
