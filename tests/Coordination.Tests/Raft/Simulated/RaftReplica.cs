using Coordination.Raft;
using Coordination.Raft.Internal;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Tests.Raft.Simulated;

/// <summary>A core with a disk, a state machine and an owner that does what <see cref="RaftCore"/> asks for.</summary>
internal sealed class RaftReplica(RaftWorld world, RaftConfig config, RaftDisk disk)
{
    private RaftWorld _world = world;
    private ulong _starts;
    private UInt128? _sharedFingerprint;
    private Dictionary<long, long> _reads = [];

    public byte Id => config.Id;

    /// <summary>Null while the replica is down.</summary>
    public RaftCore? Core { get; private set; }

    public RaftDisk Disk { get; private set; } = disk;

    /// <summary>Whether it writes nothing before it is told to.</summary>
    public bool IsDiskHeld { get; set; }

    /// <summary>What the disk was asked for and does not have yet.</summary>
    public List<RaftOutput.Append> Writes { get; private set; } = [];

    public bool CanWrite => Writes.Count > 0 && !IsDiskHeld;

    /// <summary>Whether more inputs come before outputs are taken.</summary>
    public bool IsBusy { get; set; }

    public LogPosition Applied { get; private set; }

    public ulong State { get; private set; }

    public Membership? AppliedMembers { get; private set; }

    public int OpenReads => _reads.Count;

    /// <summary>A token that no open read has.</summary>
    public long FreeReadToken => _reads.Keys.DefaultIfEmpty().Max() + 1;

    /// <summary>
    /// The configurations by one of which it has committed what it is told to apply: a leader may have begun another
    /// one since, in the same step.
    /// </summary>
    public IReadOnlyList<Membership> InForce { get; private set; } = [];

    public void Start()
    {
        (Applied, State, AppliedMembers) = (Disk.Snapshot.Position, Disk.Snapshot.State, Disk.Snapshot.Members);
        Core = new RaftCore(config, Disk.Read(), (_world.Seed << 16) + ((ulong)Id << 8) + ++_starts);
        Drain();
    }

    /// <summary>What was not durable is lost, but for some writes that had just reached the disk.</summary>
    public void Crash(int lastWrites = 0)
    {
        foreach (RaftOutput.Append write in Writes.Take(lastWrites))
            Disk.Write(write);
        Core = null;
        InForce = [];
        Writes.Clear();
        _reads.Clear();
    }

    public void Step(RaftInput input)
    {
        if (Core is null)
            return;
        InForce = [.. InForce, Core.Members];
        Core.Step(input);
        if (IsBusy)
            return;
        Drain();
        InForce = [];
    }

    public void Read(long token)
    {
        _reads.Add(token, _world.History.LastIndex);
        Step(new RaftInput.ReadIndex(token));
    }

    /// <summary>Makes the first writes durable, by one flush.</summary>
    public void Persist(int count = int.MaxValue)
    {
        RaftOutput.Append[] done = [.. Writes.Take(count)];
        if (done.Length == 0)
            return;
        Writes.RemoveRange(0, done.Length);
        foreach (RaftOutput.Append write in done)
            Disk.Write(write);
        foreach (RaftOutput.Send send in done.SelectMany(write => write.ThenSend.ToArray()))
            _world.Send(new RaftLetter(Id, send.Peer, send.Message));
        Step(new RaftInput.Persisted(done[^1].Sequence));
    }

    public void Receive(RaftLetter letter)
    {
        if (Core is null)
            return;
        if (letter.Snapshot is { } snapshot)
            Disk.Save(snapshot, int.MaxValue / 2);
        Step(new RaftInput.Receive(letter.From, letter.Message));
    }

    public void TakeSnapshot(int keptEntries)
    {
        if (Core is null || Applied.Index <= Disk.Snapshot.Position.Index)
            return;
        Disk.Save(new RaftSnapshot(Applied, AppliedMembers, State), keptEntries);
        Step(new RaftInput.SnapshotReady(Applied.Index));
    }

    /// <summary>Returns this replica for another world. It must never change again.</summary>
    public RaftReplica Share()
    {
        _sharedFingerprint ??= Fingerprint();
        return this;
    }

    public void AddTo(ref StateHash hash) => AddTo(ref hash, _sharedFingerprint ?? Fingerprint());

    public override string ToString()
    {
        if (Core is not { } core)
            return $"{Id} is down";
        string members = string.Join(' ', core.Members.Members.ToArray().Select(Describe));
        return $"{Id} {core.Role} of term {core.Term}, leader {core.Leader},"
            + $" log {core.State.Log.Start.Index}-{core.Last.Index} of term {core.Last.Term}, stable {core.Stable},"
            + $" commit {core.Commit}, applied {Applied.Index}, members {members}";
    }

    public RaftReplica Clone(RaftWorld world)
    {
        var clone = (RaftReplica)MemberwiseClone();
        clone._world = world;
        clone._sharedFingerprint = null;
        clone.Core = Core?.Clone();
        clone.Disk = Disk.Clone();
        clone.Writes = [.. Writes];
        clone._reads = new(_reads);
        return clone;
    }

    private static void AddTo(ref StateHash hash, UInt128 part)
    {
        hash.Add((long)(part >> 64));
        hash.Add((long)part);
    }

    private UInt128 Fingerprint()
    {
        var hash = default(StateHash);
        AddTo(ref hash, Core?.Fingerprint(hasTime: false) ?? 0);
        hash.Add((long)State);
        hash.Add(Writes.Count);
        Disk.AddTo(ref hash);
        foreach (RaftOutput.Append write in Writes)
        {
            foreach (RaftOutput.Send send in write.ThenSend.Span)
                hash.Add(new RaftLetter(Id, send.Peer, send.Message).Hash);
        }

        foreach ((long token, long least) in _reads)
            hash.Add((token << 32) | least);
        return hash.Value;
    }

    private static string Describe(Member member) => member.Roles switch
    {
        MemberRoles.Learner or MemberRoles.Joining => $"({member.Id})",
        MemberRoles.Voter => $"{member.Id}",
        MemberRoles.OldVoter => $"{member.Id}>({member.Id})",
        MemberRoles.OldVoter | MemberRoles.Leaving => $"{member.Id}>",
        _ => $"{member.Id}>{member.Id}",
    };

    private void Drain()
    {
        int writes = Writes.Count;
        while (Core is not null && Core.TryTake(out RaftOutput? output))
            Route(output);
        _world.History.Check(this);
        if (Writes.Count > writes)
            RaftHistory.CheckLog(_world, this);
    }

    private void Route(RaftOutput output)
    {
        _world.Told?.Add((Id, output));
        switch (output)
        {
            case RaftOutput.Append append:
                Writes.Add(append);
                break;
            case RaftOutput.Send send:
                _world.Send(new RaftLetter(Id, send.Peer, send.Message));
                break;
            case RaftOutput.Apply apply:
                foreach (Entry entry in apply.Entries.Span)
                    Apply(entry);
                break;
            case RaftOutput.InstallSnapshot install:
                ulong state = Disk.SnapshotAt(install.Position).State;
                (Applied, State, AppliedMembers) = (install.Position, state, install.Members);
                break;
            case RaftOutput.SendSnapshot send:
                RaftSnapshot snapshot = Disk.Snapshot;
                var message = new SnapshotReceived(send.Term, snapshot.Position, snapshot.Members!);
                _world.Send(new RaftLetter(Id, send.Peer, message, snapshot));
                _world.SnapshotsUnderWay.Add((Id, send.Peer));
                break;
            case RaftOutput.ReadReady read:
                Assert.True(_reads.Remove(read.Token, out long least), "A read is answered once.");
                Assert.True(read.Index >= least, $"A read at {read.Index} misses what was done at {least}.");
                break;
            case RaftOutput.ReadFailed read:
                Assert.True(_reads.Remove(read.Token), "A read fails once.");
                break;
        }
    }

    private void Apply(Entry entry)
    {
        Assert.Equal(Applied.Index + 1, entry.Index);
        _world.History.Apply(_world, this, entry);
        Applied = entry.Position;
        State = RaftHistory.Chain(State, entry);
        if (entry.Kind == EntryKind.Members)
            AppliedMembers = CoreState.Decode(entry);
    }
}
