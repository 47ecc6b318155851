using FsCheck;

namespace Coordination;

/// <summary>
/// Settings of FsCheck that draw the cases from <see cref="FreshSeeds.OfCommit"/>. So each commit gets new cases, and a
/// run that has failed for a commit fails again.
/// </summary>
internal static class SeededChecks
{
    public static Rnd Seed => new(FreshSeeds.OfCommit);

    public static Config Quick => QuickFrom(FreshSeeds.OfCommit);

    /// <summary>The same settings with another seed, to replay a run.</summary>
    public static Config QuickFrom(ulong seed) =>
        Config.QuickThrowOnFailure.WithReplay(new Replay(new Rnd(seed), size: null));
}
