using Coordination.Testing;

namespace Coordination.UserCode.Tests.Machines;

/// <summary>The files of simulated code belong to its simulated machine.</summary>
public sealed class MachineFileTests
{
    private static readonly string Folder = Path.Combine(Path.GetTempPath(), "coordination-machine-files");
    private static readonly string Journal = Path.Combine(Folder, "journal.txt");

    [Fact]
    public Task A_process_that_crashes_itself_changes_no_file() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedProcess first = simulation.Spawn("a", process =>
        {
            WriteEntry(isOnDisk: true);
            process.Crash();
            File.WriteAllText(Journal, "too late");
            return Task.CompletedTask;
        });
        await first.Ended;

        Assert.Equal("entry", await ReadAfterRestartAsync(simulation, first));
    });

    [Fact]
    public async Task Runs_share_no_files_and_leave_none()
    {
        await Simulation.SweepAsync(seeds: 20, async simulation =>
        {
            simulation.Spawn("a", async _ =>
            {
                Directory.CreateDirectory(Folder);
                await File.AppendAllTextAsync(Journal, "begun");
                await Task.Delay(10);
                Assert.Equal("begun", await File.ReadAllTextAsync(Journal));
                Assert.Equal([Journal], Directory.GetFiles(Folder));
            });
            await simulation.RunUntilQuietAsync();
        });

        Assert.False(Directory.Exists(Folder));
    }

    [Fact]
    public async Task Real_files_can_be_read_and_never_change()
    {
        string path = typeof(MachineFileTests).Assembly.Location;
        byte[] real = File.ReadAllBytes(path);

        await Simulation.RunAsync(seed: 1, async simulation =>
        {
            simulation.Spawn("a", async _ =>
            {
                Assert.Equal(real, await File.ReadAllBytesAsync(path));
                File.Move(path, path + ".old");
                Assert.False(File.Exists(path));
                Assert.Equal(real.Length, new FileInfo(path + ".old").Length);
            });
            await simulation.RunUntilQuietAsync();
        });

        Assert.Equal(real, File.ReadAllBytes(path));
        Assert.False(File.Exists(path + ".old"));
    }

    [Fact]
    public async Task A_missing_file_is_described_as_outside_of_a_simulation()
    {
        string path = Path.Combine(Path.GetTempPath(), "coordination-missing-file");
        string real = Describe(path);

        await Simulation.RunAsync(seed: 1, async simulation =>
        {
            simulation.Spawn("a", _ =>
            {
                Assert.Equal(real, Describe(path));
                File.WriteAllText(path, "");
                Assert.NotEqual(real, Describe(path));
                File.Delete(path);
                Assert.Equal(real, Describe(path));
                return Task.CompletedTask;
            });
            await simulation.RunUntilQuietAsync();
        });
    }

    [Fact]
    public Task Every_machine_begins_with_the_files_of_the_test() => Simulation.RunAsync(seed: 1, async simulation =>
    {
        Directory.CreateDirectory(Folder);
        File.WriteAllText(Journal, "begun");
        foreach (string name in (string[])["a", "b"])
        {
            simulation.Spawn(name, _ =>
            {
                File.AppendAllText(Journal, name);
                Assert.Equal("begun" + name, File.ReadAllText(Journal));
                return Task.CompletedTask;
            });
        }

        await simulation.RunUntilQuietAsync();
        Assert.Equal("begun", File.ReadAllText(Journal));
    });

    [Fact]
    public Task A_crash_loses_only_what_was_not_flushed() => Simulation.RunAsync(seed: 1, async simulation =>
    {
        SimulatedProcess first = simulation.Spawn("a", async _ =>
        {
            Directory.CreateDirectory(Folder);
            FileStream journal = File.Create(Journal);
            journal.Write("kept"u8);
            await journal.FlushAsync();
            journal.Write("lost"u8);
            await Task.Delay(Timeout.Infinite);
        });
        await Task.Delay(1_000);
        first.Crash();

        Assert.Equal("kept", await ReadAfterRestartAsync(simulation, first));
    });

    [Fact]
    public Task A_process_that_crashes_writes_nothing_when_it_closes_its_files() => Simulation.RunAsync(
        seed: 1,
        async simulation =>
        {
            SimulatedProcess first = simulation.Spawn("a", process =>
            {
                Directory.CreateDirectory(Folder);
                using FileStream journal = File.Create(Journal);
                journal.Write("lost"u8);
                process.Crash();
                return Task.CompletedTask;
            });
            await first.Ended;

            Assert.Equal("", await ReadAfterRestartAsync(simulation, first));
        });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_loss_of_power_spares_only_what_is_on_the_disk(bool isOnDisk)
    {
        const int Runs = 20;
        int spared = 0;
        for (ulong seed = 1; seed <= Runs; seed++)
        {
            if (await OutlivesPowerCutAsync(seed, isOnDisk))
                spared++;
        }

        Assert.Equal(isOnDisk, spared == Runs);
    }

    private static string Describe(string path)
    {
        var file = new FileInfo(path);
        return $"{file.Exists} {(int)file.Attributes} {file.IsReadOnly} {(int)file.UnixFileMode} "
            + $"{file.LastWriteTimeUtc:O}";
    }

    private static async Task<bool> OutlivesPowerCutAsync(ulong seed, bool isOnDisk)
    {
        string found = "";
        await Simulation.RunAsync(seed, async simulation =>
        {
            SimulatedProcess first = simulation.Spawn("a", async _ =>
            {
                WriteEntry(isOnDisk);
                await Task.Delay(Timeout.Infinite);
            });
            await Task.Delay(1_000);
            first.CutPower();
            found = await ReadAfterRestartAsync(simulation, first);
        });
        return found == "entry";
    }

    private static void WriteEntry(bool isOnDisk)
    {
        Directory.CreateDirectory(Folder);
        using FileStream journal = File.Create(Journal);
        journal.Write("entry"u8);
        journal.Flush(isOnDisk);
    }

    private static async Task<string> ReadAfterRestartAsync(Simulation simulation, SimulatedProcess crashed)
    {
        string found = "";
        SimulatedProcess next = simulation.Restart(crashed, async _ => found = await File.ReadAllTextAsync(Journal));
        await next.Ended;
        return found;
    }
}
