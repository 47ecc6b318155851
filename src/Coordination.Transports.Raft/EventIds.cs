namespace Coordination.Transports.Raft;

/// <summary>The event ids of this package: 5000 to 5999.</summary>
internal static class EventIds
{
    public const int TornLog = 5000;
    public const int ReplicaFailed = 5001;
    public const int CallbackFailed = 5002;
    public const int DiskShort = 5003;
    public const int SnapshotLeftOut = 5004;
    public const int SnapshotRefused = 5005;
    public const int ImportLeftSnapshotOut = 5006;
    public const int ImportLeftTransactionOut = 5007;
    public const int ImportMissesTransactions = 5008;
    public const int SnapshotDamaged = 5009;
    public const int PeerConnected = 5010;
    public const int PeerUnreachable = 5011;
    public const int PeerRefused = 5012;
    public const int PeerNotAccepted = 5013;
    public const int PeersUnauthenticated = 5014;
    public const int ImportLogsEndEarly = 5015;
    public const int ImportLeftEphemeralsOut = 5016;
    public const int ImportMissesAcls = 5017;
    public const int CertificateExpires = 5018;
    public const int ImportLogCutOff = 5019;
    public const int MembersMissing = 5020;
    public const int NoMember = 5021;
    public const int OtherDirectory = 5022;
    public const int Removed = 5023;
    public const int OtherPeers = 5024;
    public const int StatesDiffer = 5025;
    public const int NoRoomForSnapshot = 5026;
    public const int ChangeWaits = 5027;
    public const int ClockBehind = 5028;
    public const int OnlyMember = 5029;
    public const int AsksToJoin = 5030;
    public const int StillAsksToJoin = 5031;
    public const int MemberReplaced = 5032;
    public const int DiscoveryFailed = 5040;
    public const int FoundersUnnamed = 5041;
    public const int LeaderKnown = 5042;
    public const int LeaderLost = 5043;
    public const int Leaderless = 5044;
    public const int CatchesUp = 5045;
    public const int DiskHangs = 5046;
    public const int StoppedLate = 5047;
    public const int SessionsStranded = 5048;
    public const int ListensEverywhere = 5060;
    public const int SendsSnapshot = 5061;
    public const int SnapshotSent = 5062;
    public const int ReceivesSnapshot = 5063;
    public const int SnapshotReceived = 5064;
    public const int SendingStopped = 5065;
    public const int ReceivingStopped = 5066;
    public const int SnapshotOutdated = 5067;
    public const int AwaitsMajority = 5068;
    public const int SnapshotHangs = 5069;
    public const int StartTakesLong = 5070;
}
