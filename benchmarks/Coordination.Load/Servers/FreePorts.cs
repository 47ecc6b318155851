using System.Net;
using System.Net.NetworkInformation;

namespace Coordination.Load.Servers;

/// <summary>
/// Free ports below those that systems hand out. A Java server binds its port seconds after its start. If another
/// program got the port meanwhile, it would get the load too.
/// </summary>
internal static class FreePorts
{
    /// <summary>Returns distinct free ports.</summary>
    public static int[] Draw(int count)
    {
        IPEndPoint[] taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners();
        int[] ports = [.. Enumerable.Range(4_000, 6_000).Except(taken.Select(static one => one.Port))];
        Random.Shared.Shuffle(ports);
        return ports[..count];
    }
}
