using System.Diagnostics;
using System.Net;
using Coordination.Tests.Samples;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Raft;

/// <summary>
/// A replica must go on without free file handles, and the runtime needs one to load an assembly. This test does not
/// take the handles away, because the runtime would abort if its thread pool had to grow then.
/// </summary>
public sealed class LateAssemblyTests : IDisposable
{
    // With this heap, 16 MiB bring the first trimming and several segments. A snapshot is due every 8 MiB.
    private const string Cap = "DOTNET_GCHeapHardLimit=0x8000000";
    private const int LeastWrites = 100;
    private const int DataBytes = 200_000;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-assemblies-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Theory]
    [InlineData(false), InlineData(true)] // Only a member of a cluster trims its log.
    public async Task The_first_snapshot_and_the_first_trimming_load_none(bool isMember)
    {
        TestScale.SkipIfQuick();
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        string[] member = isMember ? ["--id", "1", "--peers", $"1=127.0.0.1:{FreePorts.Draw(1)[0]}"] : [];
        using Process server =
            SampleRun.StartBy("env", [Cap], "Server", ["--client-port", "0", "--data", _folder.FullName, .. member]);
        try
        {
            var endPoint = IPEndPoint.Parse((await server.StandardOutput.ReadLineAsync() ?? "")["ready ".Length..]);
            await server.StandardError.ReadLineAsync(); // The thread of the log has loaded its own.
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(
                new TcpTransport(ConnectionString.Parse($"{endPoint}")), TcpWorld.Patient);
            string[] before = AssembliesOf(server);

            for (int i = 0; i < LeastWrites || _folder.GetFiles("snap/*.snap").Length == 0; i++)
                await client.SetAsync("/", new byte[DataBytes]);

            Assert.Contains("Coordination.Tree.dll", before);
            Assert.Contains("System.IO.FileSystem.DriveInfo.dll", before); // A member needs it to trim its log.
            Assert.Empty(AssembliesOf(server).Except(before));
        }
        finally
        {
            server.Kill();
            await server.WaitForExitAsync();
        }
    }

    private static string[] AssembliesOf(Process process) =>
    [
        .. File.ReadLines($"/proc/{process.Id}/maps").Where(line => line.EndsWith(".dll", StringComparison.Ordinal))
            .Select(line => line[(line.LastIndexOf('/') + 1)..]).Distinct(),
    ];
}
