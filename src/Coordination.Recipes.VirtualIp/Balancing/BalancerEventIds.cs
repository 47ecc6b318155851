namespace Coordination.Recipes.VirtualIp.Balancing;

/// <summary>The event ids of balancers: 8600 to 8699.</summary>
internal static class BalancerEventIds
{
    public const int Listening = 8600;
    public const int Stopped = 8601;
    public const int AcceptFailed = 8602;
    public const int NotConnected = 8603;
    public const int NotServed = 8604;
    public const int ConnectionFailed = 8605;
    public const int WaitsForInstances = 8606;
    public const int ServerUp = 8610;
    public const int ServerDown = 8611;
    public const int QuorumMet = 8612;
    public const int QuorumLost = 8613;
    public const int ServiceNotFollowed = 8620;
    public const int FollowingEnded = 8621;
}
