using System.Diagnostics;
using Coordination.Interop.Tests.Tcp;
using Coordination.Interop.Tests.ZooKeeper;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// Curator and ZooKeeper's client for Java above three real replicas under faults (<c>CuratorFaults.java</c>).
/// </summary>
public sealed class CuratorFaultTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-curator-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Curator_keeps_its_sessions_its_lock_its_caches_and_the_order_of_its_requests()
    {
        TestScale.SkipIfQuick();
        Counterpart.Require(CuratorInstallation.Missing);
        FaultyDisk[] disks = await FaultyDisk.CreateAsync(_folder, ReplicaCluster.Size);
        await using var network = new ProxyNetwork();
        await using var cluster = new ReplicaCluster(_folder, network, disks) { Flags = ["--reconfig"] };
        await cluster.FoundAsync();
        string program = Path.Combine(AppContext.BaseDirectory, "Replicas", "CuratorFaults.java");
        ProcessStartInfo start = CuratorInstallation.Java([program, cluster.ConnectString]);
        start.RedirectStandardError = false;
        using Process curator = Process.Start(start)!; // Not null: no shell is asked to start it.
        try
        {
            Assert.Equal("ready", await ReadAsync(curator));
            await ClusterTrial.RageAsync(cluster, async () =>
            {
                await curator.StandardInput.WriteLineAsync();
                TestLog.Print($"Curator: {await ReadAsync(curator)}.");
                string? outcome = await ReadAsync(curator);
                Assert.True(outcome == "done", outcome);
            });
        }
        finally
        {
            curator.Kill();
        }
    }

    private static async Task<string?> ReadAsync(Process curator)
    {
        using var late = new CancellationTokenSource(Pace.Patience, TimeProvider.System);
        return await curator.StandardOutput.ReadLineAsync(late.Token);
    }
}
