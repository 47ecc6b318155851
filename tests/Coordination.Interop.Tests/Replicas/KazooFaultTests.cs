using System.Diagnostics;
using Coordination.Interop.Tests.Tcp;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// Kazoo, the Python client, above three real replicas (<c>kazoo_faults.py</c>). It speaks ZooKeeper's protocol without
/// our additions, and knows of a fault only what its connection tells it.
/// </summary>
public sealed class KazooFaultTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-kazoo-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Kazoo_keeps_its_session_its_znode_and_its_watch_when_its_replica_is_cut_off_or_killed()
    {
        TestScale.SkipIfQuick();
        string? python = await Python.FindAsync("import kazoo");
        Counterpart.Require(python is null ? "there is no kazoo (apt-get install python3-kazoo)." : null);
        FaultyDisk[] disks = await FaultyDisk.CreateAsync(_folder, ReplicaCluster.Size);
        await using var network = new ProxyNetwork();
        await using var cluster = new ReplicaCluster(_folder, network, disks);
        await cluster.FoundAsync();
        string script = Path.Combine(AppContext.BaseDirectory, "Replicas", "kazoo_faults.py");
        var start = new ProcessStartInfo(python!, ["-u", script, cluster.ConnectString]) // Not null: required.
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        };
        using Process kazoo = Process.Start(start)!; // Not null: no shell is asked to start it.
        try
        {
            await TryAsync(cluster, kazoo);
        }
        catch
        {
            TestLog.Print(cluster.Errors);
            throw;
        }
        finally
        {
            kazoo.Kill();
        }
    }

    private static async Task TryAsync(ReplicaCluster cluster, Process kazoo)
    {
        var random = new Random(1);
        foreach (string client in (string[])["busy", "idle"])
        {
            int served = await FindServingAsync(cluster, kazoo);
            (int, int)[] links =
            [
                .. Enumerable.Range(0, ReplicaCluster.Size).Where(other => other != served)
                    .SelectMany(other => ((int, int)[])[(served, other), (other, served)]),
            ];
            await cluster.Network.CutAsync(
                links, random, async () => Assert.Equal("moved", await AskAsync(kazoo, client)));
            await cluster.WaitUntilServingAsync();
        }

        int killed = await FindServingAsync(cluster, kazoo);
        await cluster.Replicas[killed].KillAsync();
        Assert.Equal("moved", await AskAsync(kazoo, "idle"));
        Assert.Equal("closed", await AskAsync(kazoo, "close"));
    }

    private static async Task<int> FindServingAsync(ReplicaCluster cluster, Process kazoo)
    {
        string? server = await AskAsync(kazoo, "where");
        List<string?> all = [.. cluster.Replicas.Select(replica => replica.ConnectString)];
        Assert.Contains(server, all);
        return all.IndexOf(server);
    }

    private static async Task<string?> AskAsync(Process kazoo, string command)
    {
        using var late = new CancellationTokenSource(Pace.Patience, TimeProvider.System);
        await kazoo.StandardInput.WriteLineAsync(command);
        return await kazoo.StandardOutput.ReadLineAsync(late.Token);
    }
}
