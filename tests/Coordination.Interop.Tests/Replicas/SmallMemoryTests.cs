using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>Three replicas, each with the heap that .NET allows in a container of 128 MiB.</summary>
public sealed class SmallMemoryTests : IDisposable
{
    private const int Writes = 150;

    // The pools of .NET keep buffers for each processor, and a small container has few.
    private static readonly string[] Container = ["DOTNET_GCHeapHardLimit=0x6000000", "DOTNET_PROCESSOR_COUNT=2"];

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-memory-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task They_take_more_writes_than_fit_and_catch_up_and_start_again()
    {
        TestScale.SkipIfQuick();
        await using var network = new ProxyNetwork();
        await using var cluster = new ReplicaCluster(
            _folder, network, await FaultyDisk.CreateAsync(_folder, ReplicaCluster.Size));
        foreach (ReplicaProcess replica in cluster.Replicas)
            replica.Variables = Container;
        try
        {
            await cluster.FoundAsync();
            await cluster.Replicas[0].KillAsync();
            await WriteAsync(cluster);
            cluster.Start(0);
            await cluster.WaitUntilCaughtUpAsync();
            foreach (ReplicaProcess replica in cluster.Replicas)
                await replica.KillAsync();
            for (int i = 0; i < ReplicaCluster.Size; i++)
                cluster.Start(i);
            await cluster.WaitUntilServingAsync();

            await using CoordinationClient reader = await ConnectAsync(cluster);
            Assert.Equal(Writes, (await reader.GetAsync(ZPath.Root)).Stat.Version);
            Assert.DoesNotContain(nameof(OutOfMemoryException), cluster.Errors, StringComparison.Ordinal);
        }
        catch
        {
            TestLog.Print(cluster.Errors);
            throw;
        }
    }

    private static async Task WriteAsync(ReplicaCluster cluster)
    {
        await using CoordinationClient writer = await ConnectAsync(cluster);
        byte[] data = new byte[1_000_000];
        for (int i = 0; i < Writes; i++)
            await writer.SetAsync(ZPath.Root, data);
    }

    private static ValueTask<CoordinationClient> ConnectAsync(ReplicaCluster cluster) =>
        CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(cluster.ConnectString)),
            new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(40) });
}
