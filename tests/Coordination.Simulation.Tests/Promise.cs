using Coordination.Internal;

namespace Coordination.Simulation.Tests;

/// <summary>
/// What the design promises and a simulated world can break: who watches over it, and the planted bugs that prove that
/// it would be seen. <see cref="PlantedBugTests"/> demands that each of them is reported by one of these words within
/// 1,000 seeds; whatever else goes wrong with it does not count.
/// </summary>
/// <param name="Text">The promise.</param>
/// <param name="Checkers">Who judges it in every seed of <see cref="Workloads.World"/>.</param>
/// <param name="Reports">Words by which they say that it is broken.</param>
/// <param name="Bugs">Planted bugs that break it.</param>
/// <remarks>
/// Not among them: that bad input costs nothing, which the contract cases and fuzzers hold.
/// </remarks>
internal sealed record Promise(string Text, string Checkers, string[] Reports, string[] Bugs)
{
    public static IReadOnlyList<Promise> All => [.. OfRequests, .. OfPlainConnections, .. OfWhatLasts];

    private static IEnumerable<Promise> OfRequests =>
    [
        new(
            "Writes are linearizable; a session's requests take effect in the order it made them.",
            "Linearizable, LogAgreement, ConnectionOrder, Flood",
            ["is not linearizable", "took effect late", "ordered after it", "came out of turn", "called in order"],
            [PlantedBugs.WaitersOvertake, PlantedBugs.ParkedOutOfTurn]),
        new(
            "A session never sees time go backwards: neither in answers, nor in events, nor between them.",
            "ConnectionOrder",
            ["went back", "came before"],
            [PlantedBugs.EventAfterAnswer, PlantedBugs.OvertakesEvents]),
        new(
            "A client outlives its sessions; what it held is reported lost, and what it hands on stands.",
            "LossMonitor, Relay",
            ["had lost", "which was lost", "does not hear that session", "which it was to hand on"],
            [PlantedBugs.NeverLosesByClock, PlantedBugs.TakesUpGivenUpSession, PlantedBugs.DetachCloses]),
        new(
            "A read is answered by what there was at the change that its answer names.",
            "ModelAgreement",
            ["by the model"],
            [PlantedBugs.CountsItself]),
        new(
            "A write is done exactly once, also when its answer was lost and it was sent again.",
            "LogAgreement, OutcomeAgreement",
            ["took effect twice", "was told something else", "while in the log it is"],
            [PlantedBugs.RetryIsDoneAgain, PlantedBugs.ResendsUnderNewXid, PlantedBugs.OlderConnectionGoesOn]),
        new(
            "A request is refused for what it asks, never for how many came before it.",
            "every worker, as it asks for what can be done",
            ["BadArguments", "by the model"],
            [PlantedBugs.FarNumbersAreOld]),
        new(
            "The same holds above a log that commits later, refuses commands, and loses those it has.",
            "ConnectionOrder, LogAgreement, OutcomeAgreement, Linearizable",
            [
                "came out of turn", "was told something else", "while in the log it is", "is not linearizable",
                "is not the oldest of its session",
            ],
            [PlantedBugs.RefusedOutOfTurn, PlantedBugs.RefusesWhatIsDone, PlantedBugs.LostDidNotHappen]),
        new(
            "All of this holds above replicas, whichever of them are paused, cut off, killed or lose power.",
            "all others, above a cluster",
            [
                "is not linearizable", "took it for proven", "was expired at", "at a time", "did not grow",
                "Replicas differ", "has failed", "was acknowledged", "A sync of",
            ],
            [
                PlantedBugs.SkipsSync, PlantedBugs.ServesUnproven, PlantedBugs.ForgetsPatience,
                PlantedBugs.SyncsTooSoon,
            ]),
        new(
            "Replicas go on from their snapshots and logs with all that they had, and with nothing else.",
            "SimulatedEnsemble, StreamCompleteness, RecoveryWorld",
            ["is not what its commands make", "silent gap", "sessions stand", "has failed"],
            OfRecovery()),
    ];

    private static string[] OfRecovery() =>
    [
        PlantedBugs.SnapshotLacksAnswers, PlantedBugs.SnapshotLosesOwners, PlantedBugs.SnapshotSaysLess,
        PlantedBugs.ChangesOutliveTree, PlantedBugs.ForgetsSessions, PlantedBugs.ForgetsTime,
        PlantedBugs.ReplaysNothing,
    ];

    private static IEnumerable<Promise> OfPlainConnections =>
    [
        new(
            "No write is mistaken for a retry and lost when its session moves between plain and full connections.",
            "LogAgreement, OutcomeAgreement",
            ["was acknowledged before it happened", "while in the log it is"],
            [PlantedBugs.KeepsPlainXids]),
    ];

    private static IEnumerable<Promise> OfWhatLasts =>
    [
        new(
            "Soon after the faults, every replica serves and has every write.",
            "ClusterLiveness",
            ["has not recovered"],
            [PlantedBugs.IgnoresSnapshots]),
        new(
            "A watch has no silent gap across a reconnect: what was missed is replayed, or said to be coalesced.",
            "StreamCompleteness, OneShotReader",
            ["silent gap", "was never armed", "the watch has not fired"],
            [
                PlantedBugs.LosesOneWatchInFifty, PlantedBugs.RecursiveWatchSkipsDeletions,
                PlantedBugs.ReplaySkipsLastChange, PlantedBugs.CatchUpDoesNotLook,
                PlantedBugs.DropsEventsWhileRearming, PlantedBugs.RearmsTooNew, PlantedBugs.ForgetsLostArming,
                PlantedBugs.DifferenceLacksChildren,
            ]),
        new(
            "Every open stream hears of a change within a bound, always, or ends with an error that says why.",
            "StreamCompleteness, which World asks all the time",
            ["silent gap", "was never armed"],
            [PlantedBugs.ForgetsWhoJoins, PlantedBugs.IgnoresRefusedRearming, PlantedBugs.ReadersEndInSilence]),
        new(
            "A slow callback on one Lost delays nobody else's.",
            "SlowLossWorld",
            ["behind a slow callback"],
            [PlantedBugs.TellsLossInTurn]),
        new(
            "An error says what came of a write, whichever it is: not done, maybe, or the session is gone.",
            "OutcomeAgreement, Linearizable",
            ["was told something else", "was acknowledged", "is not linearizable"],
            [
                PlantedBugs.SuccessOnConnectionLoss, PlantedBugs.LostWriteDidNotHappen,
                PlantedBugs.LostAclDidNotHappen,
            ]),
        new(
            "Whatever is held says when it can no longer be proven, before anyone else can get it.",
            "MutualExclusion, SessionTimes",
            ["at a time", "did not grow", "took it for proven", "was expired at"],
            [
                PlantedBugs.ExpiresEarly, PlantedBugs.RequestsAreNoSignOfLife, PlantedBugs.ProvenFromAnswer,
                PlantedBugs.PingProves,
            ]),
        new(
            "A client with a root and an ACL of its own sees no other's data, and shows nobody its own.",
            "Tenant",
            ["which is not for it", "lives below", "may use"],
            [PlantedBugs.EventKeepsChroot, PlantedBugs.TransactionForgetsAcl]),
        new(
            "An ensemble deletes by itself what has had its time, and nothing else.",
            "ReapRules",
            ["The ensemble deleted a znode"],
            [PlantedBugs.TimeToLiveFromCreation, PlantedBugs.ReapsNewContainers]),
        new(
            "The same seed gives the same run.",
            "Simulation.SweepAsync, which runs every hundredth seed twice",
            ["It is not deterministic"],
            [PlantedBugs.DrawsElsewhere]),
    ];
}
