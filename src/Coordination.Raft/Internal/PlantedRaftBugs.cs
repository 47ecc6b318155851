namespace Coordination.Raft.Internal;

/// <summary>
/// Deliberate bugs in the core that its simulator must find. Builds with <c>PlantedBugs=true</c> can switch one on by
/// name. In every other build the check is a constant.
/// </summary>
internal static class PlantedRaftBugs
{
    /// <summary>A leader counts its own entries before they are durable.</summary>
    public const string CountsLeaderEarly = "raft: counts the leader before its disk";

    /// <summary>Entries of earlier terms are committed by counting.</summary>
    public const string CommitsOldTerms = "raft: commits entries of old terms";

    /// <summary>Every candidate of a term gets a vote.</summary>
    public const string VotesTwice = "raft: votes twice";

    /// <summary>A vote is given to a candidate whose log lacks entries.</summary>
    public const string VotesForOldLogs = "raft: votes for old logs";

    /// <summary>A member that hears its leader grants pre-votes and votes.</summary>
    public const string DesertsLeader = "raft: deserts a live leader";

    /// <summary>After a restart the term is that of the last entry, and the vote is forgotten.</summary>
    public const string ForgetsTerm = "raft: forgets the term on restart";

    /// <summary>Votes and acknowledgements leave before the disk has what they promise.</summary>
    public const string AnswersBeforeDisk = "raft: answers before the disk";

    /// <summary>A leader answers reads without asking whether it still leads.</summary>
    public const string ReadsWithoutRound = "raft: reads without a round";

    /// <summary>A new leader answers reads before it has committed anything.</summary>
    public const string ReadsBeforeOwnTerm = "raft: reads before its own term";

    /// <summary>A snapshot replaces a log that has later entries.</summary>
    public const string InstallsOldSnapshots = "raft: installs old snapshots";

    /// <summary>A write that ends after its entries were replaced makes the new ones stable.</summary>
    public const string LateWriteCounts = "raft: a late write counts";

    /// <summary>Entries are accepted without a check of the entry before them.</summary>
    public const string IgnoresPrevious = "raft: ignores what stands before";

    /// <summary>Existing entries truncate the entries after them.</summary>
    public const string TruncatesAlways = "raft: always truncates";

    /// <summary>A follower commits as far as the leader, even if it has other entries there.</summary>
    public const string CommitsUnseen = "raft: commits what the leader does not have";

    /// <summary>In a joint configuration only the new voters count.</summary>
    public const string CountsNewVotersOnly = "raft: counts only the new voters";

#if COORDINATION_PLANTED_BUGS
    /// <summary>The name of the active bug; null for none.</summary>
    public static string? Active { get; set; }

    public static bool IsOn(string name) => Active == name;
#else
    public static bool IsOn(string name) => false;
#endif
}
