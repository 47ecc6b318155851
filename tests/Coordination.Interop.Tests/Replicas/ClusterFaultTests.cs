using Coordination.Interop.Tests.VirtualIp;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// Three real processes under real faults, with real clients: what these saw is linearizable, nothing acknowledged is
/// lost, a lock has one holder, no session ends early, and no event is missed.
/// </summary>
public sealed class ClusterFaultTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-replicas-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Three_replicas_keep_every_promise_whatever_happens_to_them()
    {
        TestScale.SkipIfQuick();
        FaultyDisk[] disks = await FaultyDisk.CreateAsync(_folder, ReplicaCluster.Size);
        await using var network = new ProxyNetwork();
        await using var cluster = new ReplicaCluster(_folder, network, disks);

        await ClusterTrial.RunAsync(cluster);
    }

    [Fact]
    public async Task Three_hosts_keep_every_promise_when_packets_are_lost_and_a_file_system_is_full()
    {
        TestScale.SkipIfQuick();
        await using Lab lab = await Lab.CreateAsync(NamespaceNetwork.Hosts, TrialProcess.Programs);

        int exitCode = await TrialProcess.WatchAsync(lab, _folder, TestContext.Current.CancellationToken);

        Assert.True(exitCode == 0, $"The trial has ended with exit code {exitCode}; the output has the reason.");
    }
}
