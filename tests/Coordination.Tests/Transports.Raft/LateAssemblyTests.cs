using System.Diagnostics;
using System.Net;
using Coordination.Requests;
using Coordination.Tests.Samples;
using Coordination.Tests.Transports.Tcp;

namespace Coordination.Tests.Transports.Raft;

/// <summary>
/// A replica must go on without free file handles, and the runtime needs one to load an assembly. This test does not
/// take the handles away, because the runtime would abort if its thread pool had to grow then.
/// </summary>
public sealed class LateAssemblyTests : IDisposable
{
    // With this heap, 16 MiB bring several segments. A snapshot is due every 8 MiB.
    private const string Cap = "DOTNET_GCHeapHardLimit=0x8000000";
    private const int LeastWrites = 100;
    private const int DataBytes = 200_000;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-assemblies-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task The_first_segments_and_the_first_snapshot_load_none()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        using Process server =
            SampleRun.StartBy("env", [Cap], "Server", "--client-port", "0", "--data", _folder.FullName);
        try
        {
            var endPoint = IPEndPoint.Parse((await server.StandardOutput.ReadLineAsync() ?? "")["ready ".Length..]);
            await server.StandardError.ReadLineAsync(); // The thread of the log has loaded its own.
            await using RawClient client = await RawClient.OpenAsync(endPoint, timeoutMs: 40_000);
            string[] before = AssembliesOf(server);

            for (int xid = 1; xid <= LeastWrites || _folder.GetFiles("snap/*.snap").Length == 0; xid++)
            {
                await client.RequestAsync(xid, new SetDataRequest("/", new byte[DataBytes], -1));
                Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
            }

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
