using System.Diagnostics;
using System.Net;
using Coordination.Tests.Samples;
using Coordination.Transports.Tcp.Server.FourLetterWords;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>What <c>mntr</c> says about the handles of the process.</summary>
public sealed class ProcessMetricsTests
{
    // Other tests open and close handles meanwhile.
    [Fact]
    public void Both_ways_to_count_include_the_open_handles()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        List<SafeFileHandle> open = [.. Enumerable.Range(0, 500).Select(static _ => File.OpenHandle("/dev/null"))];

        (long? read, long? listed) = (ProcessHandles.ReadCount(), ProcessHandles.CountByListing());
        open.ForEach(static handle => handle.Dispose());

        long most = Assert.NotNull(ProcessHandles.ReadLimit());
        Assert.InRange(Assert.NotNull(listed), open.Count, most);
        if (Environment.OSVersion.Version >= new Version(6, 2))
            Assert.InRange(Assert.NotNull(read), open.Count, most);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_server_without_a_free_handle_answers(bool wasAskedBefore)
    {
        if (!File.Exists("/usr/bin/prlimit"))
            throw TestPlatform.Needs("Linux with prlimit");
        using Process server = SampleRun.Start("Server", "--client-port", "0");
        try
        {
            var endPoint = IPEndPoint.Parse((await server.StandardOutput.ReadLineAsync() ?? "")["ready ".Length..]);
            await using RawClient asking = await RawClient.DialAsync(endPoint);

            // Connections are accepted in order, so the first one has its handle after this.
            await RawClient.AskAsync(endPoint, wasAskedBefore ? "mntr" : "ruok");
            using Process limit = Process.Start("/usr/bin/prlimit", ["--pid", $"{server.Id}", "--nofile=3:"]);
            await limit.WaitForExitAsync();
            Assert.Equal(0, limit.ExitCode);

            await asking.SendAsync("mntr"u8.ToArray());
            string report = await asking.ReadToEndAsync();

            Assert.Matches(@"\nzk_open_file_descriptor_count\t[1-9]\d*\nzk_max_file_descriptor_count\t3\n", report);
        }
        finally
        {
            server.Kill();
        }
    }
}
