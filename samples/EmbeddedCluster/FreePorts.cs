using System.Net;
using System.Net.NetworkInformation;

/// <summary>
/// Free ports below those that systems give to connections. So they are still free when the processes start.
/// </summary>
internal static class FreePorts
{
    public static int[] Draw(int count)
    {
        IPEndPoint[] taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners();
        int[] ports = [.. Enumerable.Range(10_000, 2_000).Except(taken.Select(static one => one.Port))];
        Random.Shared.Shuffle(ports);
        return ports[..count];
    }
}
