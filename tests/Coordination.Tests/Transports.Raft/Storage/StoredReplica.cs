using System.Text;
using Coordination.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Security;
using Coordination.Tree.Sessions;
using Coordination.Tree.Snapshots;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>
/// The directory of replica 1, one of three founders, with a little of everything that a replica stores. It is written
/// by the parts by which replicas write theirs, and by no replica: so its bytes depend on formats alone.
/// </summary>
internal sealed class StoredReplica
{
    private const long Term = 2;

    private static readonly SessionPassword Password = new("0123456789abcdef"u8);
    private static readonly Acl[] Restricted =
    [
        new(Permissions.All, new AuthId("digest", "ann:vYwqBCv0GkbCqOdbSVAlpRsAgx0=")),
        new(Permissions.Read | Permissions.Create, new AuthId("ip", "10.0.0.0/8")),
    ];

    private static readonly Identities Ann =
        Identities.From(new UInt128(0, 0xffff_0a00_0001)).With(Restricted[0].Id); // ::ffff:10.0.0.1

    private readonly PayloadBuffer _payloads = new();
    private readonly List<Entry> _entries = [];
    private readonly ClusterOrigin _origin;
    private long _last = 1;
    private long _timeMs = 1_700_000_000_000;

    /// <param name="level">The feature level that the cluster reaches before its snapshot.</param>
    /// <param name="hasWholeBase">False for format 1 of <see cref="ClusterOrigin"/>, which has only 16 bits.</param>
    public StoredReplica(byte level, bool hasWholeBase)
    {
        Member[] founders = [NewMember(1), NewMember(2), NewMember(3)];
        _origin = ClusterOrigin.Of(founders);
        if (!hasWholeBase)
            _origin = _origin with { Base = _origin.Base >> 48 << 48 };
        Members = new Membership(founders, _origin.ToBytes());
        Tree = _origin.NewTree();
        Disk.Create("replica").Write(0, new ReplicaIdentity(1, IncarnationOf(1), Guid.Empty).ToBytes());
        using DataDirectory directory = DataDirectory.Open(Disk, 1, StorageWorld.Options());
        WriteAheadLog? opened = null;
        Founders.Join(directory, ref opened, Founders.ClusterOf(Members), Members, tree: null);
        using WriteAheadLog log = opened;

        Add(EntryKind.Noop, default);
        AddZnodes();
        AddSessions();
        if (level > FeatureLevels.First)
            Change(Members.To([.. Members.Members], (_origin with { Level = level }).ToBytes()));
        Change(Members.To([.. Members.Members, NewMember(4) with { Roles = MemberRoles.Joining }]));
        if (level >= FeatureLevels.LinkedSnapshots)
            TakeLinkedSnapshots(directory, log);
        else
            TakeSnapshot(directory, log);

        AddDeletions();
        AddQuotas();
        Change(Members.To([NewMember(1), NewMember(2), NewMember(4)]));
        Change(Members.Leave());
        AddDigests();
        Write(log);
    }

    public SimulatedDisk Disk { get; } = new(new SeededRandom(1));

    /// <summary>What its log comes to.</summary>
    public ZnodeTree Tree { get; }

    /// <summary>The members at the end of its log: 1, 2 and 4.</summary>
    public Membership Members { get; private set; }

    private static Guid IncarnationOf(byte id) => new($"019b3c2f-9a00-7a41-8c15-6d2e0f9b7a0{id}");

    private static Member NewMember(byte id) => new(id, IncarnationOf(id), MemberRoles.Voter, $"höst{id}:2888");

    private static CreateRequest NewZnode(ZPath path, string data = "", CreateMode mode = CreateMode.Persistent) =>
        new(path, Encoding.UTF8.GetBytes(data), Acl.Open, mode, WithStat: false);

    private void AddZnodes()
    {
        SessionId own = Open(replica: 1, remembersAnswers: true);
        Apply(NewZnode("/a", "kept") with { WithStat = true }, own, xid: 1);
        Apply(NewZnode("/a/restricted") with { Acl = Restricted });
        Apply(NewZnode("/a/restricted/none") with { Data = NoData.Value }, own, xid: 2, ackedXid: 1);
        Apply(NewZnode("/a/p-", mode: CreateMode.PersistentSequential));
        Apply(NewZnode("/a/e-", mode: CreateMode.EphemeralSequential), own, xid: 3, ackedXid: 1);
        Apply(NewZnode("/a/ttl", mode: CreateMode.PersistentWithTtl) with { TimeToLiveMs = 60_000 });
        Apply(NewZnode("/a/t-", mode: CreateMode.PersistentSequentialWithTtl) with { TimeToLiveMs = 1 });
        Apply(NewZnode("/container", mode: CreateMode.Container));
        Apply(NewZnode("/container/child"));
        Apply(new SetDataRequest("/a", "set"u8.ToArray(), Version: 0), own, xid: 4, ackedXid: 1);
        Apply(new SetAclRequest("/a/ttl", Acl.ReadOnly, AclVersion: -1));
        Apply(new MultiRequest(
        [
            new CheckVersionRequest("/a", Version: 1),
            NewZnode("/b", "one of several"),
            NewZnode("/c"),
            new DeleteRequest("/c", Version: 0),
        ]));
    }

    private void AddSessions()
    {
        SessionId moved = Open(replica: 2);
        Apply(NewZnode("/moved", mode: CreateMode.Ephemeral), moved, xid: 7);
        Apply(new AttachSessionRequest(moved, Password, Replica: 3));
        SessionId silent = Open(replica: 3);
        Apply(NewZnode("/silent", mode: CreateMode.Ephemeral), silent, xid: 1);
        Apply(new ExpireSessionRequest(silent, Attach: 1));
        Apply(new CloseSessionRequest(), Open(replica: 1));
    }

    private void AddDeletions()
    {
        Apply(new DeleteRequest("/container/child", Version: -1));
        Apply(new DeleteIfStillEmptyRequest("/container", Cversion: 2));
        CreateRequest expiring = NewZnode("/expiring", mode: CreateMode.PersistentWithTtl) with { TimeToLiveMs = 1 };
        Apply(new DeleteIfExpiredRequest("/expiring", Assert.IsType<CreateResponse>(Apply(expiring)).Stat.Mzxid));
        Apply(new OtherRequest(OpCode.Reconfig), expected: ErrorCode.Unimplemented);
    }

    private void AddQuotas()
    {
        Apply(new EnforceQuotaRequest(Enforce: true));
        Apply(NewZnode("/zookeeper/quota/a"));
        Apply(NewZnode("/zookeeper/quota/a/zookeeper_limits", "count=100,bytes=1000"));
        Apply(NewZnode("/zookeeper/quota/a/zookeeper_stats", "count=0,bytes=0"));
        Apply(NewZnode("/a/counted", "12345"));
    }

    /// <summary>The others say what they hold: a replica that comes to something else stops.</summary>
    private void AddDigests()
    {
        long index = _last;
        Add(EntryKind.Digest, StateDigests.ToBytes(2, index, Tree.Digest));
        Add(EntryKind.Digest, StateDigests.ToBytes(4, index, Tree.Digest));
    }

    private SessionId Open(byte replica, bool remembersAnswers = false) =>
        Assert.IsType<CreateSessionResponse>(
            Apply(new CreateSessionRequest(Password, 10_000, replica, remembersAnswers))).Session;

    private Response? Apply(
        IRequest request, SessionId session = default, int xid = 0, int ackedXid = 0,
        ErrorCode expected = ErrorCode.Ok)
    {
        int attach = Tree.TryGetSession(session, out SessionRecord? found) ? found.Attach : 0;
        Identities caller = found is null ? Identities.Anonymous : Ann;
        var command = new Command(default, _timeMs += 1_000, session, attach, xid, ackedXid, caller, request);
        var origin = new EntryOrigin(Replica: 1, Number: 1_000 + _last);
        Add(EntryKind.Command, _payloads.Write(origin, command));

        Answer<Response> answer = Tree.Apply(command with { Zxid = _origin.ZxidAt(_last) }, []);
        Assert.Equal((request, expected), (request, answer.Code));
        return answer.Body;
    }

    private void Change(Membership members)
    {
        Members = members;
        Add(EntryKind.Members, MembershipCodec.Encode(members));
    }

    private void Add(EntryKind kind, ReadOnlyMemory<byte> payload) =>
        _entries.Add(new Entry(++_last, Term, kind, payload));

    private void Write(WriteAheadLog log)
    {
        log.Append(new LogWrite(new HardState(Term, Vote: 2, Commit: _last), null, _entries.ToArray()));
        _entries.Clear();
    }

    private void TakeSnapshot(DataDirectory directory, WriteAheadLog log)
    {
        Write(log);
        var position = new LogPosition(_last, Term);
        using SnapshotFileWriter file = directory.Snapshots.Create(position);
        file.TryCommit(FeatureLevels.HeaderFor(position, Members, directory.Identity.ClusterId), Tree.Capture());
        log.SnapshotAt(position);
    }

    /// <summary>The first has only a base. The second has changes of every kind, and the other copy.</summary>
    private void TakeLinkedSnapshots(DataDirectory directory, WriteAheadLog log)
    {
        var keeper = new BaseKeeper();
        keeper.KeepUntil(long.MaxValue);
        var writer = new LinkedSnapshotWriter(directory.Snapshots, keeper, new FakeTimeProvider(), static () => false);
        Take();
        SessionId session = Open(replica: 2, remembersAnswers: true);
        Apply(new DeleteRequest("/b", Version: -1), session, xid: 1);
        Apply(NewZnode("/nëw", mode: CreateMode.Ephemeral) with { Acl = Restricted }, session, xid: 2);
        Apply(new SetDataRequest("/a", NoData.Value, Version: -1));
        Take();
        log.SnapshotAt(log.Last); // Only now, so that the whole log stays.

        void Take()
        {
            Write(log);
            TreeImage image = Tree.Capture();
            SnapshotHeader header = FeatureLevels.HeaderFor(log.Last, Members, directory.Identity.ClusterId);
            Assert.True(writer.TryWrite(new BaseTree(header, image), mostChangedBytes: long.MaxValue));
        }
    }
}
