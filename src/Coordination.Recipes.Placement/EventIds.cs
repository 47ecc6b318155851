namespace Coordination.Recipes.Placement;

/// <summary>The event ids of this package: 9000 to 9999.</summary>
internal static class EventIds
{
    public const int MapChanged = 9000;
    public const int MapUnreadable = 9001;
    public const int MapGone = 9002;
    public const int FollowingEnded = 9003;
    public const int NoMapYet = 9004;
    public const int ReadRefused = 9005;
    public const int StandingChanged = 9200;
    public const int TooManyAbsent = 9201;
    public const int VerdictRefused = 9202;
    public const int KeepingEnded = 9203;
    public const int WriteRefused = 9204;
    public const int DevicesNotChecked = 9205;
}
