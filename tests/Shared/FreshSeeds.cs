using System.Globalization;

namespace Coordination;

/// <summary>Seeds of simulations that no run has had before.</summary>
internal static class FreshSeeds
{
    /// <summary>
    /// Where they begin: <c>COORDINATION_FRESH_SEED</c>, for a hunt. 1 if it is not set, so that tests do not change by
    /// themselves.
    /// </summary>
    public static ulong First { get; } = Read("COORDINATION_FRESH_SEED") ?? 1;

    /// <summary>
    /// Where they begin for a simulation that gets other seeds with each commit: <c>COORDINATION_COMMIT_SEED</c>, which
    /// <c>.ci/run</c> sets. <see cref="First"/> if it is not set.
    /// </summary>
    public static ulong OfCommit { get; } = Read("COORDINATION_COMMIT_SEED") ?? First;

    private static ulong? Read(string variable) => Environment.GetEnvironmentVariable(variable) is { } seed
        ? ulong.Parse(seed, CultureInfo.InvariantCulture)
        : null;
}
