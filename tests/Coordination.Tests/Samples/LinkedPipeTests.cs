using System.Diagnostics;
using Coordination.Samples.Server;

namespace Coordination.Tests.Samples;

public sealed class LinkedPipeTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-pipe-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    /// <summary>The pipe has no writer, so to open it would wait for ever.</summary>
    [Fact]
    public async Task The_check_of_a_flag_does_not_open_a_pipe_behind_a_symbolic_link()
    {
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        using (Process making = Process.Start("mkfifo", [Path.Combine(_folder, "pipe")]))
            await making.WaitForExitAsync();
        string link = File.CreateSymbolicLink(Path.Combine(_folder, "link"), "pipe").FullName;

        ServerFlags flags = await Task.Run(() => ServerFlags.Parse(["--data", "d", "--restore", link], out _))
            .WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);

        Assert.Equal(link, flags.Stored.Restored);
    }
}
