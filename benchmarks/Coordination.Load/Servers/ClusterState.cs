using System.Net;
using System.Net.Sockets;
using System.Text;
using Coordination.Load.Raw;

namespace Coordination.Load.Servers;

/// <summary>Asks members of clusters for their state, each program in its own way.</summary>
internal static class ClusterState
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);
    private static readonly HttpClient Http = new() { Timeout = Patience };

    /// <summary>Whether a member serves clients.</summary>
    public static async Task<bool> ServesAsync(ServerKind kind, IPEndPoint member)
    {
        if (kind == ServerKind.EtcdCluster)
            return (await GetAsync(member, "health")).Contains("true", StringComparison.Ordinal);
        try
        {
            RawConnection.OpenSession(member, RawConnection.Greeting(), patience: Patience).Dispose();
            return true;
        }
        catch (Exception notYet) when (notYet is SocketException or IOException)
        {
            return false;
        }
    }

    /// <summary>Whether a member leads.</summary>
    public static async Task<bool> LeadsAsync(ServerKind kind, IPEndPoint member) => kind == ServerKind.EtcdCluster
        ? (await GetAsync(member, "metrics")).Contains("\netcd_server_is_leader 1\n", StringComparison.Ordinal)
        : (await AskAsync(member, "srvr")).Contains("Mode: leader", StringComparison.Ordinal);

    private static async Task<string> GetAsync(IPEndPoint member, string page)
    {
        try
        {
            return await Http.GetStringAsync(new Uri($"http://{member}/{page}"));
        }
        catch (Exception notYet) when (notYet is HttpRequestException or TaskCanceledException)
        {
            return "";
        }
    }

    /// <summary>The answer to a four-letter word; empty if the member cannot be reached.</summary>
    public static async Task<string> AskAsync(IPEndPoint member, string word)
    {
        using var client = new TcpClient();
        try
        {
            await client.ConnectAsync(member);
            await client.GetStream().WriteAsync(Encoding.ASCII.GetBytes(word));
            using var reader = new StreamReader(client.GetStream(), Encoding.ASCII);
            return await reader.ReadToEndAsync();
        }
        catch (Exception notYet) when (notYet is SocketException or IOException)
        {
            return "";
        }
    }
}
