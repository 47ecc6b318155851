using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Tests.Tree;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Time.Testing;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>Every snapshot has its base, and the disk never has more than three whole trees.</summary>
public sealed class BaseFilesTests : IDisposable
{
    private const int MostTrees = 3;

    private static readonly Membership Members = Founders.Of([new Member(1, default, MemberRoles.Voter, "")], null);

    private readonly Dictionary<long, UInt128> _digests = [];
    private readonly BaseKeeper _keeper = new();
    private readonly Orderer _tree = new();
    private readonly FakeTimeProvider _time = new();
    private SimulatedDisk _disk = new(new SeededRandom(1));
    private DataDirectory? _directory;
    private WriteAheadLog? _log;
    private LinkedSnapshotWriter? _writer;
    private Action? _beforeChunk;
    private int _mostTrees;
    private int _written;

    private SnapshotFiles Files => Assert.IsType<DataDirectory>(_directory).Snapshots;

    private WriteAheadLog Log => Assert.IsType<WriteAheadLog>(_log);

    public void Dispose() => Stop();

    [Theory]
    [InlineData(nameof(DiskFault.Stop)), InlineData(nameof(DiskFault.Error)), InlineData(nameof(DiskFault.Full))]
    public void That_holds_after_any_fault_and_a_power_cut(string fault)
    {
        bool hasFailed = true;
        for (int attempt = 0; hasFailed; attempt++)
        {
            (_disk, _written) = (new SimulatedDisk(new SeededRandom((ulong)attempt)), 0);
            Start();
            _disk.Plan = (_disk.Steps + 1 + (attempt / 2), Enum.Parse<DiskFault>(fault));

            Exception? failure = Record.Exception(() => Take("base", "changes", "changes", "base", "base", "changes"));

            Assert.True(failure is null or StorageException or ProcessStoppedException, $"{failure}");
            hasFailed = _disk.Steps >= _disk.Plan.Step;
            Stop();
            _disk.CutPower();
            Assert.InRange(CountWhole(), Math.Min(2, _written), 3);
            LogPosition noted = Start();

            // A snapshot that the log has not noted stays beside the two that it keeps.
            (_mostTrees, int allowed) = (0, MostTrees + Files.List().Count(snapshot => snapshot.Index > noted.Index));
            Take("base", "changes", "changes");
            Assert.InRange(_mostTrees, 1, allowed);
            Assert.Equal((2, 2), (CountWhole(), _disk.BaseNames().Length));
            Stop();
        }
    }

    // A later sync would succeed, and prove nothing.
    [Fact]
    public void A_failed_sync_before_a_left_base_is_deleted_ends_the_snapshot()
    {
        Start();
        _disk.Create(new BaseName(new LogPosition(Index: 1, Term: 1), Copy: 1).Path).Dispose();
        LogPosition position = Append();
        _disk.Plan = (_disk.Steps + 1, DiskFault.Error);

        StorageException failure = Assert.Throws<StorageException>(() => Write(position));

        Assert.Equal("disk:snap failed.", failure.Message);
    }

    [Fact]
    public void A_failed_sync_after_a_shortage_is_not_taken_for_the_shortage()
    {
        Start();
        Take("base");
        _beforeChunk = () =>
        {
            if (_disk.BaseNames().Length < 2)
                return;
            _disk.Plan = (_disk.Steps + 2, DiskFault.Error); // The unfinished snapshot is deleted first.
            throw new InsufficientMemoryException();
        };

        StorageException failure = Assert.Throws<StorageException>(() => Take("changes"));

        Assert.Equal("disk:snap failed.", failure.Message);
    }

    [Fact]
    public void Damage_that_another_thread_finds_during_a_check_brings_another_check()
    {
        Start();
        Take("base", "changes");
        Files.Bases.DistrustAll();
        _beforeChunk = () =>
        {
            Files.Bases.DistrustAll();
            _beforeChunk = null;
        };
        Take("changes");
        Damage(Log.Last);

        Take("changes", "changes");

        Assert.Equal(2, CountWhole());
    }

    [Fact]
    public void A_change_of_the_base_needs_room_for_three()
    {
        Start();

        Take("base", "changes", "changes", "base", "changes", "base", "base", "changes", "changes");

        Assert.Equal(MostTrees, _mostTrees);
    }

    [Theory, InlineData(nameof(SnapshotShortage.Room), 1), InlineData(nameof(SnapshotShortage.Handles), 2)]
    public void A_base_whose_snapshot_has_failed_takes_no_room_from_the_next(string lacking, int left)
    {
        Start();
        Take("base");
        _beforeChunk = () =>
        {
            _disk.Lack(Enum.Parse<SnapshotShortage>(lacking), isLacking: _disk.BaseNames().Length == 2);
            if (_disk.LacksHandles)
                _disk.List("snap"); // The file is open already, so this stands for its creation.
        };
        Assert.Throws<StorageException>(() => Take("changes"));
        _beforeChunk = null;
        _disk.Spare();
        Assert.Equal(left, _disk.BaseNames().Length);

        Take("base", "base");

        Assert.Equal(MostTrees, _mostTrees);
    }

    [Theory, InlineData(1), InlineData(2)]
    public void A_snapshot_from_the_leader_leaves_the_base_of_an_unfinished_one(int earlier)
    {
        Start();
        Take([.. Enumerable.Repeat("changes", earlier)]);
        _beforeChunk = () =>
        {
            if (Log.Last.Index == 100 || _disk.BaseNames().Length < 2)
                return;
            var installed = new LogPosition(100, 1);
            using SnapshotFileWriter file = Files.Create(installed, isReceived: true);
            file.TryCommit(new SnapshotHeader(installed, Members), _tree.Tree.Capture());
            _digests[100] = _tree.Tree.Digest;
            Log.InstalledAt(installed);
        };

        Take("changes");

        Assert.Equal(2, CountWhole());
    }

    [Theory, InlineData(1), InlineData(2), InlineData(3)]
    public void A_snapshot_can_be_repeated_at_its_position(int earlier)
    {
        Start();
        Take([.. Enumerable.Repeat("changes", earlier)]);

        Write(Log.Last);
        Take("changes");

        Assert.Equal(2, CountWhole());
        Assert.Equal(2, Files.List().Select(Files.BaseOf).Distinct().Count());
    }

    [Fact]
    public void The_base_of_a_damaged_snapshot_is_kept_with_it_until_the_next_damage()
    {
        Start();
        Take("base", "changes", "changes");
        byte[] evidence = Damage(Log.Last);
        Files.SetAside(Log.Last);

        Take("changes", "base", "changes", "changes");

        Assert.Equal(evidence, _disk.Files["snap/0000000000000003-00000001.base.damaged"].Bytes);
        Assert.Equal((2, 2), (CountWhole(), _disk.BaseNames().Length));
        Files.SetAside(Log.Last);
        Assert.Equal(
            ["0000000000000007-00000001.base.damaged", "0000000000000007-00000001.snap.damaged"],
            _disk.List("snap").Where(file => file.EndsWith(".damaged", StringComparison.Ordinal)).Order());
    }

    [Fact]
    public void A_damaged_base_that_a_third_snapshot_needs_is_written_again()
    {
        Start();
        Take("base");
        Write(Append());
        Write(Append());
        Damage(Log.Last);
        Files.SetAside(Log.Last);

        Write(Append());

        Assert.Equal(3, CountWhole());
    }

    // The log frees its room in the background. If the writer deleted it, the log would wait for that.
    [Fact]
    public void The_writer_leaves_an_old_base_to_the_log()
    {
        Start();
        Take("base", "base");
        string old = _disk.BaseNames()[0];
        _disk.Delete(_disk.SnapshotNames()[0]);

        Write(Append());

        Assert.Contains(old, _disk.BaseNames());
    }

    [Theory, InlineData(0, 1), InlineData(1, 2)]
    public void A_base_is_used_for_an_hour(int laterMs, long index)
    {
        Start();
        Take("base");
        _tree.NowMs += (long)LinkedSnapshotWriter.LongestLife.TotalMilliseconds + laterMs;

        Take("changes");

        Assert.Equal(index, Files.BaseOf(Log.Last)?.Position.Index);
    }

    [Theory, InlineData(0, 2), InlineData(1, 3)]
    public void A_base_also_ages_while_the_clock_of_the_tree_stands_still(int laterMs, long index)
    {
        Start();
        Take("base");
        _time.Advance(LinkedSnapshotWriter.LongestLife);
        Take("base");
        _time.Advance(LinkedSnapshotWriter.LongestLife + TimeSpan.FromMilliseconds(laterMs));

        Take("changes");

        Assert.Equal(index, Files.BaseOf(Log.Last)?.Position.Index);
    }

    // Returns the newest snapshot that the log has noted.
    private LogPosition Start()
    {
        _directory = OpenMember(_disk);
        _log = WriteAheadLog.Open(_directory, out RecoveredLog recovered);
        _keeper.Drop();
        _writer = new LinkedSnapshotWriter(Files, _keeper, _time, () =>
        {
            int trees = _disk.List("snap").Count(file => file.Contains(".base", StringComparison.Ordinal));
            _mostTrees = Math.Max(_mostTrees, trees);
            _beforeChunk?.Invoke();
            return false;
        });
        return recovered.Snapshot;
    }

    private void Stop()
    {
        _log?.Dispose();
        _directory?.Dispose();
        (_log, _directory) = (null, null);
    }

    // Each kind is "base" for a new one, or "changes" for what the writer chooses.
    private void Take(params string[] kinds)
    {
        foreach (string kind in kinds)
        {
            if (kind == "base")
                _keeper.Drop();
            LogPosition position = Append();
            Write(position);
            Log.SnapshotAt(position);
        }
    }

    private LogPosition Append()
    {
        int index = (int)Log.Last.Index + 1;
        Log.Append(StorageWorld.Write(Entries(index, index, bytes: 10)));
        _tree.Set("/", $"{index}");
        return Log.Last;
    }

    private void Write(LogPosition position)
    {
        _digests[position.Index] = _tree.Tree.Digest;
        _keeper.KeepUntil(long.MaxValue);
        var header = new SnapshotHeader(position, Members) { Cluster = Files.Cluster };
        Assert.True(_writer?.TryWrite(new BaseTree(header, _tree.Tree.Capture()), long.MaxValue));
        _written++;
    }

    private byte[] Damage(LogPosition position)
    {
        byte[] bytes = _disk.Files[Assert.NotNull(Files.BaseOf(position)).Path].Bytes;
        bytes[^20] ^= 1;
        return [.. bytes];
    }

    private int CountWhole()
    {
        using DataDirectory directory = OpenMember(_disk.Copy());
        foreach (LogPosition position in directory.Snapshots.List())
            Assert.Equal(_digests[position.Index], RestoredTree.Load(directory.Snapshots, position).Tree.Digest);
        return directory.Snapshots.List().Count;
    }
}
