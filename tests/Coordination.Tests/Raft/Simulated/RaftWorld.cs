using Coordination.Raft;
using Coordination.Raft.Internal;
using Coordination.Raft.Members;

namespace Coordination.Tests.Raft.Simulated;

/// <summary>Replicas and what is on its way between them. Nothing moves unless it is told to.</summary>
internal sealed class RaftWorld
{
    private readonly RaftReplica[] _replicas;

    /// <param name="voters">Ids from 1 to this one vote at first.</param>
    /// <param name="replicas">Those above are there to be added.</param>
    public RaftWorld(int voters, int replicas = 0, ulong seed = 1, Func<RaftConfig, RaftConfig>? configure = null)
    {
        (Seed, Network, SnapshotsUnderWay, History) = (seed, [], [], new());
        var members = new Membership([.. Enumerable.Range(1, voters).Select(id => MemberOf(id, MemberRoles.Voter))]);
        _replicas = new RaftReplica[Math.Max(voters, replicas)];
        for (int i = 0; i < _replicas.Length; i++)
        {
            var config = new RaftConfig { Id = (byte)(i + 1) };
            config = configure?.Invoke(config) ?? config;
            _replicas[i] = new RaftReplica(this, config, RaftDisk.New(members, i < voters));
        }

        foreach (RaftReplica replica in _replicas)
            replica.Start();
    }

    private RaftWorld(RaftWorld other, int changing)
    {
        Seed = other.Seed;
        Network = [.. other.Network];
        SnapshotsUnderWay = [.. other.SnapshotsUnderWay];
        History = other.History.Clone();
        _replicas = Array.ConvertAll(
            other._replicas, replica => replica.Id == changing ? replica.Clone(this) : replica.Share());
    }

    public ulong Seed { get; }

    public IReadOnlyList<RaftReplica> Replicas => _replicas;

    public List<RaftLetter> Network { get; }

    public List<(byte From, byte To)> SnapshotsUnderWay { get; }

    public RaftHistory History { get; }

    /// <summary>What the cores said, for stories; not kept unless asked for.</summary>
    public List<(byte Replica, RaftOutput Output)>? Told { get; set; }

    /// <summary>The one that leads the latest term, if any does.</summary>
    public RaftReplica? Leader =>
        _replicas.Where(replica => replica.Core?.Role == RaftRole.Leader).MaxBy(replica => replica.Core!.Term);

    public RaftReplica this[int id] => _replicas[id - 1];

    public static Member MemberOf(int id, MemberRoles roles) =>
        new((byte)id, new Guid(id, 0, 0, new byte[8]), roles, "");

    /// <summary>As stories write it: <c>3</c> votes, <c>(3)</c> learns.</summary>
    public static Member MemberOf(string word) => word.StartsWith('(')
        ? MemberOf(int.Parse(word.Trim('(', ')')), MemberRoles.Learner)
        : MemberOf(int.Parse(word), MemberRoles.Voter);

    public void Send(RaftLetter letter)
    {
        History.Check(letter);
        Network.Add(letter);
    }

    public void Deliver(int at, bool isRepeated = false)
    {
        RaftLetter letter = Network[at];
        if (!isRepeated)
            Network.RemoveAt(at);
        if (letter.To > _replicas.Length)
            return;
        this[letter.To].Receive(letter.Arrive());
    }

    /// <summary>Delivers and writes until nothing is left to do; time stands.</summary>
    public void Settle(Func<RaftLetter, bool>? isLost = null)
    {
        for (int i = 0; Network.Count > 0 || _replicas.Any(replica => replica.CanWrite); i++)
        {
            Assert.True(i < 100_000, "The replicas never come to rest.");
            if (Network.Count > 0 && isLost?.Invoke(Network[0]) == true)
                Network.RemoveAt(0);
            else if (Network.Count > 0)
                Deliver(0);
            Persist();
            EndSnapshots();
        }
    }

    /// <summary>Every disk writes what it was asked for.</summary>
    public void Persist()
    {
        foreach (RaftReplica replica in _replicas)
        {
            if (replica.CanWrite)
                replica.Persist();
        }
    }

    public void EndSnapshots()
    {
        for (int left = SnapshotsUnderWay.Count; left > 0; left--) // Each may lead to the next one.
            EndSnapshot(0);
    }

    /// <summary>Tells a sender that its transfer is over, whether the snapshot has arrived or not.</summary>
    public void EndSnapshot(int at)
    {
        (byte from, byte to) = SnapshotsUnderWay[at];
        SnapshotsUnderWay.RemoveAt(at);
        this[from].Step(new RaftInput.SnapshotSent(to));
    }

    /// <summary>The number of earlier letters that are on the same link.</summary>
    public int CountLettersBefore(int at)
    {
        int count = 0;
        for (int i = 0; i < at; i++)
            count += (Network[i].From, Network[i].To) == (Network[at].From, Network[at].To) ? 1 : 0;
        return count;
    }

    public void Tick(int ticks = 1, Func<RaftLetter, bool>? isLost = null)
    {
        for (int i = 0; i < ticks; i++)
        {
            foreach (RaftReplica replica in _replicas)
                replica.Step(RaftInput.Tick.Instance);
            Settle(isLost);
        }
    }

    /// <summary>The same for worlds that look the same from here on.</summary>
    /// <param name="hasOrder">Whether the order of the letters on a link matters.</param>
    public UInt128 Fingerprint(bool hasOrder)
    {
        var hash = default(StateHash);
        foreach (RaftReplica replica in _replicas)
            replica.AddTo(ref hash);
        long messages = 0;
        for (int at = 0; at < Network.Count; at++)
            messages += Network[at].Hash * (hasOrder ? 1 + (2 * CountLettersBefore(at)) : 1);
        hash.Add(messages);
        hash.Add(SnapshotsUnderWay.Count);
        foreach ((byte from, byte to) in SnapshotsUnderWay)
            hash.Add((from << 8) | to);
        History.AddTo(ref hash);
        return hash.Value;
    }

    /// <summary>Returns a copy in which only one replica may change. It shares the others with this world.</summary>
    public RaftWorld Fork(int changing) => new(this, changing);
}
