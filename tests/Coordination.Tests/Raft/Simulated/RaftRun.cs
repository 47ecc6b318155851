using System.Buffers.Binary;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Tests.Raft.Simulated;

/// <summary>
/// One run that a seed decides: messages lost, repeated and overtaken, disks that lag, crashes, cut links, snapshots,
/// transfers and changes of members. At the end all faults stop, and the cluster has to come back to work.
/// </summary>
internal sealed class RaftRun
{
    private const int ElectionTicks = 3; // A time-out is drawn from this to twice this.
    private const int MostTimeOutsToRecover = 20; // RAFT.md §10.2

    private readonly Random _random;
    private readonly RaftWorld _world;
    private readonly HashSet<(byte From, byte To)> _cuts = [];
    private readonly int _replicas;
    private readonly int _losses;
    private readonly int _disorder;
    private readonly int _elections;
    private readonly int _backlog;
    private readonly int _crashes;
    private readonly int _changes;
    private readonly int _diskSpeed;
    private readonly int _keptEntries;
    private long _number;

    private RaftRun(ulong seed)
    {
        _random = new Random((int)seed);
        _losses = OneOf(0, 0, 2, 10);
        _disorder = OneOf(0, 0, 10, 50);
        _elections = OneOf(0, 50, 100);
        _backlog = OneOf(0, 30, 70);
        _crashes = OneOf(0, 1, 4);
        _changes = OneOf(0, 0, 10);
        _diskSpeed = OneOf(20, 50, 100);
        _keptEntries = OneOf(0, 3, 1000);
        int most = OneOf(2, 5, 100);
        int bytes = OneOf(8, 64, 10_000);
        int voters = OneOf(1, 2, 3, 3, 3, 3, 5);
        _replicas = Math.Min(5, voters + (_changes > 0 ? 2 : 0));
        _world = new RaftWorld(voters, _replicas, seed, config => config with
        {
            ElectionTicks = ElectionTicks,
            MostMessagesInFlight = most,
            MostBytesInFlight = seed % 2 == 0 ? 100 * most : config.MostBytesInFlight,
            MostBytesPerMessage = bytes,
            EntriesKeptBehindSnapshot = _keptEntries,
            MostUncommittedEntries = 50,
            MostUnwrittenBytes = seed % 4 == 0 ? 100 : RaftConfig.DefaultUnwrittenBytes,
            MostEntriesBehindToVote = 20,
        });
    }

    public static void Run(ulong seed, int steps = 3000)
    {
        var run = new RaftRun(seed);
        for (int i = 0; i < steps; i++)
            run.Step();
        if (run.Chance(50))
            run.RecoverWithout(run.Any());
        run.Recover();
    }

    private int OneOf(params ReadOnlySpan<int> values) => values[_random.Next(values.Length)];

    private bool Chance(int percent) => _random.Next(100) < percent;

    private RaftReplica Any() => _world.Replicas[_random.Next(_replicas)];

    private void Step()
    {
        Any().IsBusy = Chance(_backlog);
        switch (_random.Next(100))
        {
            case < 55:
                Deliver();
                break;
            case < 75:
                if (Chance(_diskSpeed))
                    Any().Persist(1 + _random.Next(3));
                break;
            case < 85:
                Any().Step(RaftInput.Tick.Instance);
                break;
            case < 92:
                Propose(Chance(90) ? _world.Leader ?? Any() : Any());
                break;
            case < 96:
                RaftReplica reader = Any();
                if (reader.Core is not null)
                    reader.Read(++_number);
                break;
            default:
                Disturb();
                break;
        }
    }

    private void Deliver()
    {
        if (_world.Network.Count == 0)
            return;
        int at = Chance(_disorder) ? _random.Next(_world.Network.Count) : 0;
        RaftLetter letter = _world.Network[at];
        if (_cuts.Contains((letter.From, letter.To)) || Chance(_losses))
            _world.Network.RemoveAt(at);
        else
            _world.Deliver(at, isRepeated: Chance(_losses) && _world.Network.Count < 500);
    }

    private void Propose(RaftReplica replica)
    {
        var proposals = new Proposal[1 + _random.Next(3)];
        foreach (ref Proposal proposal in proposals.AsSpan())
        {
            byte[] payload = new byte[8 + _random.Next(20)];
            BinaryPrimitives.WriteInt64LittleEndian(payload, ++_number);
            proposal = new Proposal(_number, EntryKind.Command, payload);
        }

        replica.Step(new RaftInput.Propose(proposals));
    }

    private void Disturb()
    {
        RaftReplica replica = Any();
        switch (_random.Next(9))
        {
            case 0 or 1:
                if (replica.Core is null)
                    replica.Start();
                else if (Chance(_crashes * 25))
                    replica.Crash(_random.Next(3));
                break;
            case 2:
                Cut(replica.Id);
                break;
            case 3:
                replica.TakeSnapshot(_keptEntries);
                _world.EndSnapshots();
                break;
            case 4:
                replica.Step(new RaftInput.PeerUnreachable(Any().Id));
                break;
            case 5:
                replica.Step(new RaftInput.TransferLeadership(Chance(50) ? (byte)0 : Any().Id));
                break;
            case 6 or 7:
                if (replica.Core is { } core)
                    replica.Step(Chance(_elections) ? Usurp(core) : RaftInput.Campaign.Instance);
                break;
            default:
                if (Chance(_changes * 10) && _world.Leader is { } leader)
                    Change(leader);
                break;
        }
    }

    // Asked to take over, a replica stands for election whatever it has heard: as bad as a clock that runs away.
    private static RaftInput Usurp(RaftCore core) => new RaftInput.Receive(core.Leader, new TakeOver(core.Term));

    // One link in one direction, all of a replica's, or none.
    private void Cut(byte id)
    {
        if (Chance(40))
            _cuts.Clear();
        else if (Chance(30))
            _cuts.Add((id, Any().Id));
        else
            _cuts.UnionWith(_world.Replicas.SelectMany(other => new[] { (id, other.Id), (other.Id, id) }));
    }

    // All learn, some to vote as soon as they can; some are left out, and some of those that are there vote: so two
    // majorities may not have one in common.
    private void Change(RaftReplica leader)
    {
        var members = new List<Member>();
        foreach (RaftReplica replica in _world.Replicas)
        {
            bool isThere = leader.Core!.Members.TryFind(replica.Id, out Member member);
            if (isThere && Chance(60))
                members.Add(RaftWorld.MemberOf(replica.Id, MemberRoles.Voter));
            else if (Chance(80))
                members.Add(RaftWorld.MemberOf(replica.Id, (member.Roles & MemberRoles.Voter) switch
                {
                    MemberRoles.Learner when Chance(30) => MemberRoles.Joining,
                    var role => role,
                }));
        }

        leader.Step(new RaftInput.ChangeMembers(++_number, members.ToArray()));
    }

    private void EndFaults()
    {
        _cuts.Clear();
        foreach (RaftReplica replica in _world.Replicas)
        {
            replica.IsBusy = false;
            if (replica.Core is null)
                replica.Start();
        }
    }

    /// <summary>One replica stays dead. The others must commit, if they are a majority of each configuration.</summary>
    private void RecoverWithout(RaftReplica dead)
    {
        EndFaults();
        dead.Crash();
        long before = _world.History.LastIndex;
        for (int i = 0; i < MostTimeOutsToRecover * 2 * ElectionTicks; i++)
        {
            if (_world.Leader?.Core?.Commit > before || !CanDoWithout(dead.Id))
                return;
            _world.Tick();
            if (_world.Leader is { } leader)
                Propose(leader);
        }

        Assert.Fail($"The cluster does not work without replica {dead.Id}.\n{string.Join('\n', _world.Replicas)}");
    }

    // A replica of the product becomes a voter only as a joining learner, so no other learner stands for election.
    private bool CanDoWithout(byte dead)
    {
        RaftCore[] cores = [.. _world.Replicas.Select(replica => replica.Core).OfType<RaftCore>()];
        return cores.Length > 0 && cores.SelectMany(core => new[] { core.Members, core.SettledMembers }).All(members =>
            HasMajority(members.Voters) && (!members.IsJoint || HasMajority(members.OldVoters))
            && !members.Voters.ToArray().Any(IsPlainLearner));

        bool HasMajority(ReadOnlySpan<byte> voters) => voters.Length > 2 || !voters.Contains(dead);

        bool IsPlainLearner(byte id) => _world[id].Core is { IsVoter: false } core
            && !(core.Members.TryFind(id, out Member own) && own.Roles == MemberRoles.Joining);
    }

    private void Recover()
    {
        EndFaults();
        long before = _world.History.LastIndex;
        for (int i = 0; i < MostTimeOutsToRecover * 2 * ElectionTicks && !IsWell(before); i++)
        {
            _world.Tick();
            if (_world.Leader is { } leader && _world.History.LastIndex <= before + 1)
                Propose(leader);
        }

        string state = string.Join('\n', _world.Replicas);
        Assert.True(IsWell(before), $"The faults have ended, and the cluster does not come back to work.\n{state}");
    }

    private bool IsWell(long before)
    {
        if (_world.Leader?.Core is not { } leader || leader.Commit <= before + 1 || leader.Members.IsJoint)
            return false;
        foreach (Member member in leader.Members.Members)
        {
            RaftReplica replica = _world[member.Id];
            if (replica.Applied.Index != leader.Commit || replica.OpenReads > 0)
                return false;
        }

        return true;
    }
}
