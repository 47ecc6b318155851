using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>An operator changes the tick, and restarts the members one by one.</summary>
public sealed class TickChangeTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-tick-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(1);
    private readonly RecordingLogger _log = new();

    private string Stored => Path.Combine(_directory, "tick");

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory, InlineData(true), InlineData(false)]
    public Task Only_the_wait_keeps_a_lock_from_two_holders(bool waits) => Simulation.SweepAsync(3, async simulation =>
    {
        var world = new MemberWorld(simulation)
        {
            Tick = TimeSpan.FromSeconds(1),
            SessionTimeout = TimeSpan.FromSeconds(4),
        };
        await world.StartThreeAsync();
        byte last = world.Leader;
        byte[] others = [.. world.Replicas.Keys.Where(id => id != last)];
        await Task.WhenAll(others.Select(PassAsync));
        await using CoordinationClient holder = await world.ConnectAsync("holder", last);
        await using ILease first = await holder.Lock("/lock").AcquireAsync();

        world.CutOff(last); // As the refusal of its tick does.
        world.Tick = TimeSpan.FromMilliseconds(20);
        await Task.WhenAll(others.Select(id => world.StopAsync(id)));
        if (waits)
            await Task.WhenAll(others.Select(PassAsync));
        Array.ForEach(others, id => world.Start(id, 1, 2, 3));

        await using (CoordinationClient rival = await world.ConnectAsync("rival", others))
        await using (await rival.Lock("/lock").AcquireAsync())
            Assert.Equal(!waits, first.IsHeld);
        await world.StopAllAsync();

        Task PassAsync(byte id) => TickChange.PassAsync(
            world.DiskOf(id), Options(world.Tick.TotalMilliseconds, simulation.TimeProvider)).AsTask();
    });

    [Fact]
    public async Task A_member_waits_once_and_only_after_a_longer_tick()
    {
        foreach (int tickMs in (int[])[20, 21, 20, 20])
        {
            await RaftReplica.Start(Options(tickMs, TimeProvider.System)).DisposeAsync();
            Assert.Equal($"format 1: {tickMs} ms\n", await File.ReadAllTextAsync(Stored));
        }

        Assert.Contains("was 21 ms", Assert.Single(_log.Lines, line => line.Id == EventIds.TickLowered).Text);
    }

    [Fact]
    public Task The_old_tick_stays_in_the_file_for_50_times_the_difference() =>
        Simulation.RunAsync(1, async simulation =>
    {
        File.WriteAllText(Stored, "format 1: 1000 ms\r\n");
        var disk = new DiskStorage(_directory);

        ValueTask waiting = TickChange.PassAsync(disk, Options(50, simulation.TimeProvider));

        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(47.4));
        Assert.Equal((false, (ushort?)1_000), (waiting.IsCompleted, TickFile.Read(disk)));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(0.2));
        Assert.Equal((true, (ushort?)50), (waiting.IsCompleted, TickFile.Read(disk)));
    });

    [Fact]
    public Task A_former_member_without_peers_waits_once_for_50_ticks() => Simulation.RunAsync(1, async simulation =>
    {
        File.WriteAllText(Stored, "format 1: 1000 ms\n");
        var alone = new RaftReplicaOptions { Directory = _directory, TimeProvider = simulation.TimeProvider };

        ValueTask waiting = TickChange.PassAsync(new DiskStorage(_directory), alone);

        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(49.9));
        Assert.Equal((false, true), (waiting.IsCompleted, File.Exists(Stored)));
        await simulation.TimeProvider.DelayAsync(TimeSpan.FromSeconds(0.2));
        Assert.Equal((true, false), (waiting.IsCompleted, File.Exists(Stored)));
    });

    [Theory, InlineData(""), InlineData("format 2: 50 ms"), InlineData("format 1: 0 ms"), InlineData("format 1: 5")]
    public void An_unknown_file_is_refused_with_its_name(string text)
    {
        File.WriteAllText(Stored, text);

        IOException refused = Assert.ThrowsAny<IOException>(() => RaftReplica.Start(Options(50, TimeProvider.System)));

        Assert.StartsWith(Stored, refused.Message, StringComparison.Ordinal);
    }

    private RaftReplicaOptions Options(double tickMs, TimeProvider clock) => new()
    {
        Peers = _members,
        Directory = _directory,
        ShutdownTimeout = TimeSpan.FromMinutes(1),
        Tick = TimeSpan.FromMilliseconds(tickMs),
        TimeProvider = clock,
        LoggerFactory = _log,
    };
}
