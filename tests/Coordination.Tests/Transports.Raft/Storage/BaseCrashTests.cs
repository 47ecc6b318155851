using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Tests.Tree;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>Whichever operation of the disk fails, every snapshot that exists afterwards has its base.</summary>
public sealed class BaseCrashTests
{
    private const int Snapshots = 8;

    private static readonly Membership Members = Founders.Of([new Member(1, default, MemberRoles.Voter, "")], null);

    private readonly Dictionary<long, UInt128> _digests = [];
    private readonly BaseKeeper _keeper = new();
    private Orderer _tree = new();

    [Theory]
    [InlineData(nameof(DiskFault.Stop)), InlineData(nameof(DiskFault.Error)), InlineData(nameof(DiskFault.Full))]
    public void A_power_cut_after_any_fault_leaves_only_whole_snapshots(string fault)
    {
        bool hasFailed = true;
        for (int step = 1; hasFailed; step++)
        {
            for (ulong seed = 0; seed < 3; seed++)
            {
                var disk = new SimulatedDisk(new SeededRandom(seed + (3 * (ulong)step)));
                OpenMember(disk).Dispose();
                disk.Plan = (disk.Steps + step, Enum.Parse<DiskFault>(fault));

                Exception? failure = Record.Exception(() => WriteAll(disk));

                Assert.True(failure is null or StorageException or ProcessStoppedException, $"{failure}");
                hasFailed = disk.Steps >= disk.Plan.Step;
                disk.CutPower();
                Assert.InRange(CountWhole(disk), hasFailed ? 0 : 2, Snapshots);
            }
        }
    }

    [Fact]
    public void A_base_whose_snapshot_finds_no_room_is_deleted()
    {
        var disk = new SimulatedDisk(new SeededRandom(1));
        using DataDirectory directory = OpenMember(disk);
        TakeSnapshot(directory, index: 1);
        string[] before = disk.BaseNames();

        Assert.Throws<StorageException>(() => TakeSnapshot(directory, index: 2, beforeChunk: () =>
            disk.Lack(SnapshotShortage.Room, isLacking: disk.BaseNames().Length == 2)));

        Assert.Equal(before, disk.BaseNames());
    }

    [Theory, InlineData(1), InlineData(2)]
    public void A_snapshot_from_the_leader_leaves_the_base_of_an_unfinished_one(int earlier)
    {
        var disk = new SimulatedDisk(new SeededRandom(1));
        using DataDirectory directory = OpenMember(disk);
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        for (int index = 1; index <= earlier; index++)
            TakeSnapshot(directory, index);

        TakeSnapshot(directory, index: 3, beforeChunk: () =>
        {
            if (log.Last.Index > 0 || disk.BaseNames().Length < 2)
                return;
            var installed = new LogPosition(100, 1);
            using SnapshotFileWriter file = directory.Snapshots.Create(installed, isReceived: true);
            file.Write(new SnapshotHeader(installed, Members).ToBytes());
            file.TryWrite(_tree.Tree.Capture());
            file.Commit();
            _digests[100] = _tree.Tree.Digest;
            log.InstalledAt(installed);
        });

        Assert.Equal(2, CountWhole(disk));
    }

    private void WriteAll(SimulatedDisk disk)
    {
        (_tree, _keeper.Tree) = (new Orderer(), null);
        using DataDirectory directory = OpenMember(disk);
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        for (int index = 1; index <= Snapshots; index++)
        {
            log.Append(Write(Entries(index, index, bytes: 10)));
            if (index is 4 or 5)
                _keeper.Drop();
            log.SnapshotAt(TakeSnapshot(directory, index));
        }

        Assert.Equal(2, disk.BaseNames().Length);
    }

    private LogPosition TakeSnapshot(DataDirectory directory, long index, Action? beforeChunk = null)
    {
        _tree.Create($"/{index}");
        _digests[index] = _tree.Tree.Digest;
        _keeper.KeepUntil(long.MaxValue);
        var header = new SnapshotHeader(new LogPosition(index, 1), Members) { Cluster = directory.Snapshots.Cluster };
        var writer = new LinkedSnapshotWriter(directory.Snapshots, _keeper, () =>
        {
            beforeChunk?.Invoke();
            return false;
        });
        Assert.True(writer.TryWrite(new BaseTree(header, _tree.Tree.Capture()), long.MaxValue));
        return header.Position;
    }

    private int CountWhole(SimulatedDisk disk)
    {
        using DataDirectory directory = OpenMember(disk.Copy());
        foreach (LogPosition position in directory.Snapshots.List())
            Assert.Equal(_digests[position.Index], RestoredTree.Load(directory.Snapshots, position).Tree.Digest);
        return directory.Snapshots.List().Count;
    }
}
