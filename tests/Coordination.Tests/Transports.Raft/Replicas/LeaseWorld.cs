using Coordination.Raft.Members;
using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>Three replicas, each on a machine of its own, and a contender for one lock at each of them.</summary>
internal sealed class LeaseWorld
{
    private static readonly RaftPeer[] Members = [new(1, "a:1"), new(2, "b:1"), new(3, "c:1")];

    private readonly Simulation _simulation;
    private readonly SimulatedNetwork _network;
    private readonly SimulatedProcess[] _machines;
    private readonly RunningReplica[] _replicas;
    private readonly LockLease?[] _held = new LockLease?[Members.Length];
    private readonly List<RunningReplica> _replaced = [];
    private readonly Task[] _contenders;
    private readonly bool _areEmbedded;
    private bool _isOver;

    /// <param name="simulation">The simulation.</param>
    /// <param name="areEmbedded">
    /// Whether each contender runs in the process of its replica. It is then paused with it, and asks it directly
    /// whether an overdue session stands.
    /// </param>
    public LeaseWorld(Simulation simulation, bool areEmbedded = false)
    {
        (_simulation, _areEmbedded) = (simulation, areEmbedded);
        _network = new SimulatedNetwork(simulation);
        _machines = [.. Members.Select(member => simulation.AddProcess($"replica {member.Id}"))];
        _replicas = [.. Members.Select((member, i) =>
            new ReplicaUnderTest(simulation, member.Id, _machines[i].TimeProvider)
                .Start(_network.Connect(member.Id, _machines[i].TimeProvider), Members))];
        _contenders = [.. Members.Select((_, i) => ContendAsync(i))];
    }

    /// <summary>How long a contender holds the lock at most, in 20 ms.</summary>
    public int MostLooks { get; init; } = 20;

    /// <summary>How often each got the lock.</summary>
    public int[] Grants { get; } = new int[Members.Length];

    public Task PassAsync(int milliseconds) =>
        _simulation.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(milliseconds)).AsTask();

    /// <summary>Cuts links and stops machines, and lets all be well again.</summary>
    public async Task TroubleAsync()
    {
        SeededRandom random = _simulation.Random;
        byte one = Members[random.Next(Members.Length)].Id;
        byte other = Members[random.Next(Members.Length)].Id;
        if (random.Chance(0.3))
            _simulation.Pause(_machines[one - 1], TimeSpan.FromMilliseconds(random.Next(8_000)));
        _network.Cut(one, other);
        if (random.Chance(0.5))
            _network.Cut(other, one);
        if (random.Chance(0.3))
            Isolate(one);
        await PassAsync(random.Next(6_000));
        _network.Heal();
    }

    /// <summary>
    /// Gives a member's number to a new replica. The one that had it lives on, with its contender, until it is clear
    /// that it serves nobody any more.
    /// </summary>
    public async Task ReplaceAsync()
    {
        int i = _simulation.Random.Next(Members.Length);
        byte id = Members[i].Id;
        RunningReplica asked = _replicas[(i + 1) % Members.Length];
        await asked.ChangeAsync(new Member(id, default, MemberRoles.Leaving, ""), CancellationToken.None);

        _replaced.Add(_replicas[i]);
        SimulatedProcess machine = _simulation.AddProcess($"replica {id}.{_replaced.Count}");
        RunningReplica fresh = new ReplicaUnderTest(_simulation, id, machine.TimeProvider, _replaced.Count)
            .Start(_network.Join(id), Members);
        await asked.ChangeAsync(
            new Member(id, default, MemberRoles.Joining, Members[i].Address), CancellationToken.None);
        await PassAsync(_simulation.Random.Next(6_000));
        (_replicas[i], _machines[i]) = (fresh, machine);
    }

    public async Task EndAsync()
    {
        _isOver = true;
        await Task.WhenAll(_contenders);
        foreach (RunningReplica replica in _replaced.Concat(_replicas))
            await replica.DisposeAsync();
    }

    private void Isolate(byte id)
    {
        foreach (RaftPeer member in Members)
        {
            _network.Cut(id, member.Id);
            _network.Cut(member.Id, id);
        }
    }

    private async Task ContendAsync(int i)
    {
        SimulatedProcess process = _areEmbedded ? _machines[i] : _simulation.AddProcess($"contender {i}");
        while (!_isOver)
        {
            RunningReplica replica = _replicas[i];
            try
            {
                await ContendAsync(i, process, replica);
            }
            catch (OperationCanceledException) when (replica.Failed.IsCancellationRequested)
            {
                // It was removed. Another one has its place soon.
                await process.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(20));
            }
        }
    }

    private async Task ContendAsync(int i, SimulatedProcess process, RunningReplica replica)
    {
        var server = new ServerEnd(new ReplicaTransport(replica.Ensemble), _machines[i].TimeProvider, _machines[i]);
        ITransport transport = _areEmbedded
            ? server.Transport
            : new FaultTransport([() => server], Faults.None, _simulation.Random.Fork($"way {i}"), process);
        var options = new CoordinationClientOptions
        {
            SessionTimeout = TimeSpan.FromSeconds(2),
            TimeProvider = process.TimeProvider,
            Random = _simulation.Random.Fork($"client {i}"),
        };
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            transport, options, replica.Failed);
        while (!_isOver && _replicas[i] == replica)
        {
            try
            {
                await HoldAsync(client, process.TimeProvider, i, replica.Failed);
            }
            catch (CoordinationException)
            {
                // Lost with its session, or the replica serves nobody: it begins anew.
                await process.TimeProvider.DelayAsync(TimeSpan.FromMilliseconds(20));
            }
        }
    }

    private async Task HoldAsync(CoordinationClient client, TimeProvider time, int i, CancellationToken failed)
    {
        await using LockLease lease = await client.Lock("/lock").AcquireAsync(failed);
        _held[i] = lease;
        Grants[i]++;
        for (int look = _simulation.Random.Next(MostLooks); look > 0 && lease.IsHeld; look--)
        {
            Assert.Single(_held, other => other is { IsHeld: true });
            await time.DelayAsync(TimeSpan.FromMilliseconds(20), CancellationToken.None);
        }
    }
}
