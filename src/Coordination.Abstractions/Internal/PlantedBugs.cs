namespace Coordination.Internal;

/// <summary>
/// Mistakes that the simulation must find. Builds with <c>PlantedBugs=true</c> can switch one on by its name. In all
/// other builds <see cref="IsOn"/> is a constant, and the compiler removes the mistakes.
/// </summary>
internal static class PlantedBugs
{
    /// <summary>The watch table forgets to arm every fiftieth watch.</summary>
    public const string LosesOneWatchInFifty = "watches: loses one in fifty";

    /// <summary>A recursive watch is not told of deletions.</summary>
    public const string RecursiveWatchSkipsDeletions = "watches: recursive skips deletions";

    /// <summary>The replay of missed changes leaves out the last one.</summary>
    public const string ReplaySkipsLastChange = "watches: replay skips the last change";

    /// <summary>Watches that fire once are armed again without a look at what was missed.</summary>
    public const string CatchUpDoesNotLook = "watches: catch-up does not look";

    /// <summary>An event leaves after the next answer, which may show its change.</summary>
    public const string EventAfterAnswer = "ensemble: event after the answer";

    /// <summary>A request is answered at once although an event has not been delivered.</summary>
    public const string OvertakesEvents = "ensemble: answers at once past an event";

    /// <summary>A new connection of a session leaves the older one in force.</summary>
    public const string OlderConnectionGoesOn = "ensemble: the older connection goes on";

    /// <summary>A write that was sent again is done again.</summary>
    public const string RetryIsDoneAgain = "ensemble: a retry is done again";

    /// <summary>A session expires after half of its time-out.</summary>
    public const string ExpiresEarly = "ensemble: expires early";

    /// <summary>Requests do not count as a sign of life.</summary>
    public const string RequestsAreNoSignOfLife = "ensemble: requests are no sign of life";

    /// <summary>The client never gives a session up by its own clock.</summary>
    public const string NeverLosesByClock = "client: never loses by the clock";

    /// <summary>An answer proves the session from when it came, not from when its request was sent.</summary>
    public const string ProvenFromAnswer = "client: proven from the answer";

    /// <summary>On a foreign ensemble a ping that is answered proves the session.</summary>
    public const string PingProves = "client: a ping proves the session";

    /// <summary>What was unanswered is sent again under a new number.</summary>
    public const string ResendsUnderNewXid = "client: resends under a new number";

    /// <summary>A session that moves from a plain connection to a full one does not take up its last xid.</summary>
    public const string KeepsPlainXids = "plain: the client keeps the xids of a plain connection";

    /// <summary>A write is reported as successful if its connection or its session is lost.</summary>
    public const string SuccessOnConnectionLoss = "client: success on connection loss";

    /// <summary>Events that come while watches are being armed again are dropped.</summary>
    public const string DropsEventsWhileRearming = "client: drops events while rearming";

    /// <summary>What is read after changes were missed tells of no children that came or went.</summary>
    public const string DifferenceLacksChildren = "client: a difference lacks children";

    /// <summary>Watches are armed again from the newest zxid seen, not from where they had been told.</summary>
    public const string RearmsTooNew = "client: rearms from too new a zxid";

    /// <summary>A stream is never armed if the request that arms it was lost with the connection.</summary>
    public const string ForgetsLostArming = "client: forgets an arming that was lost";

    /// <summary>A stream that joins a watch while a change is half told, or others are armed again, waits on.</summary>
    public const string ForgetsWhoJoins = "client: forgets who joins meanwhile";

    /// <summary>Watches that a server refuses to arm again are left as they are.</summary>
    public const string IgnoresRefusedRearming = "client: ignores a refused rearming";

    /// <summary>An error ends what is read for a stream, and the stream waits on.</summary>
    public const string ReadersEndInSilence = "client: readers end in silence";

    /// <summary>The loss of a session is told to its leases one after the other.</summary>
    public const string TellsLossInTurn = "losses: are told in turn";

    /// <summary>A session that was given up is taken up again with all that it held.</summary>
    public const string TakesUpGivenUpSession = "client: takes up a session that was given up";

    /// <summary>A write that was sent is said not to have happened when its session is lost.</summary>
    public const string LostWriteDidNotHappen = "client: a lost session's write did not happen";

    /// <summary>An ACL that was sent and not answered is said not to have been set.</summary>
    public const string LostAclDidNotHappen = "client: an unanswered ACL did not happen";

    /// <summary>The jitter of reconnects is drawn elsewhere than from the random numbers that were handed in.</summary>
    public const string DrawsElsewhere = "client: draws its jitter elsewhere";

    /// <summary>A client that detaches from its session closes it.</summary>
    public const string DetachCloses = "client: detach closes the session";

    /// <summary>Events name the ensemble's paths to a client with a root of its own.</summary>
    public const string EventKeepsChroot = "client: events keep the chroot";

    /// <summary>What a transaction creates is open to everybody, whatever the client's default ACL.</summary>
    public const string TransactionForgetsAcl = "client: a transaction forgets the default ACL";

    /// <summary>A call that waits for room overtakes those that have waited longer.</summary>
    public const string WaitersOvertake = "client: waiting calls overtake each other";

    /// <summary>Of several requests past the limit of unanswered ones the second is taken first.</summary>
    public const string ParkedOutOfTurn = "ensemble: parked requests out of turn";

    /// <summary>A write that a log has no room for is answered before those that came before it.</summary>
    public const string RefusedOutOfTurn = "log: a refused write is answered out of turn";

    /// <summary>A write that is done and was sent again is refused, as if it had not happened.</summary>
    public const string RefusesWhatIsDone = "log: refuses what is done";

    /// <summary>A write of which the log cannot tell what becomes is said not to have happened.</summary>
    public const string LostDidNotHappen = "log: what it lost did not happen";

    /// <summary>The log of a replica is written and not synced.</summary>
    public const string SkipsSync = "replicas: the log is not synced";

    /// <summary>A replica goes on answering its clients when the others have given it up.</summary>
    public const string ServesUnproven = "replicas: serves when it is given up";

    /// <summary>The sessions of a silent replica end as if it had let its clients go at once.</summary>
    public const string ForgetsPatience = "replicas: a silent replica's sessions end early";

    /// <summary>A sync is answered before the replica has come as far as the leader had.</summary>
    public const string SyncsTooSoon = "replicas: a sync is answered too soon";

    /// <summary>A snapshot has the sessions without the answers that they are owed.</summary>
    public const string SnapshotLacksAnswers = "recovery: a snapshot lacks the answers of sessions";

    /// <summary>A snapshot does not name the owners of ephemeral znodes.</summary>
    public const string SnapshotLosesOwners = "recovery: a snapshot loses the owners of ephemerals";

    /// <summary>A snapshot has one entry more than it says.</summary>
    public const string SnapshotSaysLess = "recovery: a snapshot says that it ends earlier";

    /// <summary>The changes before and after a snapshot are taken for all that there were.</summary>
    public const string ChangesOutliveTree = "recovery: the log of changes outlives the tree";

    /// <summary>Nobody notices the silence of sessions that a snapshot has, unless their clients come back.</summary>
    public const string ForgetsSessions = "recovery: the sessions of a snapshot are not watched over";

    /// <summary>A replica that starts takes the time from what its log has behind the snapshot.</summary>
    public const string ForgetsTime = "recovery: the time of a snapshot is forgotten";

    /// <summary>A replica that starts leaves out the commands that it should apply straight from the disk.</summary>
    public const string ReplaysNothing = "recovery: the commands of ended segments are left out";

    /// <summary>A replica that needs a snapshot never gets it. The other two go on.</summary>
    public const string IgnoresSnapshots = "recovery: a snapshot of the leader is ignored";

    /// <summary>A time to live counts from the creation, however often the znode was set since.</summary>
    public const string TimeToLiveFromCreation = "tree: a time to live counts from the creation";

    /// <summary>A number that is half of all numbers ahead of the last one is taken for an old one.</summary>
    public const string FarNumbersAreOld = "tree: far numbers are old";

    /// <summary>A znode is counted among those below it.</summary>
    public const string CountsItself = "tree: a znode counts as one below itself";

    /// <summary>A container that never had a child is deleted as if it had lost one.</summary>
    public const string ReapsNewContainers = "tree: containers are deleted before their first child";

#if COORDINATION_PLANTED_BUGS
    /// <summary>The mistake that is switched on; null for none.</summary>
    public static string? Active { get; set; }

    public static bool IsOn(string name) => Active == name;
#else
    public static bool IsOn(string name) => false;
#endif
}
