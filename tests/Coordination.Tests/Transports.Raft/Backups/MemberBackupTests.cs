using Coordination.Testing;
using Coordination.Tests.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Backups;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Backups;

/// <summary>A member may apply a write later than another one answers it.</summary>
public sealed class MemberBackupTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_backup_has_the_writes_that_another_member_has_answered(bool leads) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        Dictionary<byte, Gate> appliers = await StartAsync(simulation, world);
        (byte slow, byte other) = leads ? (world.Leader, FollowerOf(world)) : (FollowerOf(world), world.Leader);
        await using CoordinationClient writer = await world.ConnectAsync("writer", other);
        appliers[slow].Close();
        await writer.CreateAsync("/answered");
        Zxid answered = (await writer.GetAsync("/answered")).Stat.Czxid;

        Task<Zxid> backup = SaveAsync(world, slow, CancellationToken.None);
        await world.PassAsync(100);
        appliers[slow].Open();

        Assert.Equal(answered, await backup);
        await world.PassAsync(100);
        Assert.Equal(0, world.Replicas[slow].Ensemble.ConnectionCount);
        await world.StopAllAsync();
    });

    [Fact]
    public Task A_member_at_its_limit_of_connections_makes_a_backup() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte full = FollowerOf(world);
        await using CoordinationClient client = await world.ConnectAsync("only", full);
        world.Replicas[full].Ensemble.Options.Limits.Connections = 1;

        Assert.Equal(world.Replicas[full].Ensemble.LastZxid, await SaveAsync(world, full, CancellationToken.None));
        await client.DisposeAsync();
        await world.StopAllAsync();
    });

    [Fact]
    public Task The_token_ends_the_wait() => Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        Dictionary<byte, Gate> appliers = await StartAsync(simulation, world);
        byte slow = FollowerOf(world);
        using var givenUp = new CancellationTokenSource(TimeSpan.FromMilliseconds(100), simulation.TimeProvider);
        appliers[slow].Close();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => SaveAsync(world, slow, givenUp.Token));

        appliers[slow].Open();
        await world.PassAsync(100);
        Assert.Null(world.Replicas[slow].Ensemble.Failure);
        Assert.Equal(0, world.Replicas[slow].Ensemble.ConnectionCount);
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public Task The_wait_ends_if_the_member_stops_or_loses_its_majority(bool leads, bool stops) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation);
        await world.StartThreeAsync();
        byte member = leads ? world.Leader : FollowerOf(world);
        world.CutOff(member);

        Task<Zxid> backup = SaveAsync(world, member, CancellationToken.None);
        if (stops)
            await world.StopAsync(member);
        await world.PassAsync(stops ? 1 : 3_000);

        Assert.True(backup.IsCompleted);
        await Assert.ThrowsAsync<InvalidOperationException>(() => backup);
        await world.StopAllAsync();
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_member_without_a_majority_makes_no_backup(bool servesReaders) =>
        Simulation.RunAsync(1, async simulation =>
    {
        var world = new MemberWorld(simulation) { AllowsReadOnly = servesReaders };
        await world.StartThreeAsync();
        await world.WriteAsync(1);

        await world.StopAsync(2);
        await world.StopAsync(3);
        await world.PassAsync(6_000);

        Assert.Equal(servesReaders, world.Replicas[1].Ensemble.IsReadOnly);
        await Assert.ThrowsAsync<InvalidOperationException>(() => SaveAsync(world, 1, CancellationToken.None));
        await world.StopAllAsync();
    });

    private static byte FollowerOf(MemberWorld world) => (byte)((world.Leader % 3) + 1);

    private static Task<Zxid> SaveAsync(MemberWorld world, byte member, CancellationToken cancellationToken) =>
        Backup.SaveAsync(world.Replicas[member].Ensemble, Stream.Null, cancellationToken).AsTask();

    private static async Task<Dictionary<byte, Gate>> StartAsync(Simulation simulation, MemberWorld world)
    {
        Dictionary<byte, Gate> appliers = [];
        for (byte id = 1; id <= 3; id++)
        {
            world.AppliesOn = appliers[id] = new Gate(WorkScheduler.For(simulation.TimeProvider));
            world.Start(id, 1, 2, 3);
        }

        await world.PassAsync(5_000);
        return appliers;
    }

    private sealed class Gate(IWorkScheduler scheduler) : IWorkScheduler
    {
        private List<IThreadPoolWorkItem>? _held;

        public void Post(IThreadPoolWorkItem item)
        {
            if (_held is null)
                scheduler.Post(item);
            else
                _held.Add(item);
        }

        public void Close() => _held = [];

        public void Open()
        {
            _held?.ForEach(scheduler.Post);
            _held = null;
        }
    }
}
