using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

public sealed class SnapshotFilesTests
{
    private static readonly LogPosition Three = new(3, 1);
    private static readonly LogPosition Six = new(6, 1);
    private static readonly LogPosition Nine = new(9, 1);

    private readonly SimulatedDisk _disk = new(new SeededRandom(1));

    [Fact]
    public void The_newest_whole_snapshot_is_loaded()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six, Nine);

        Assert.Equal([Nine, Six], files.List());
        Assert.Equal(Nine, files.Load(log, (_, _) => null));
    }

    [Fact]
    public void One_may_be_taken_and_received_at_the_same_time()
    {
        var files = new SnapshotFiles(_disk);
        using SnapshotFileWriter taken = files.Create(Three);
        taken.Write("the whole "u8);
        using (SnapshotFileWriter received = files.Create(Three, isReceived: true))
            received.Write("broken"u8);

        taken.Write("tree"u8);
        taken.Commit();

        Assert.Equal("the whole tree"u8.ToArray(), Assert.Single(_disk.Files).Value.Bytes.ToArray());
    }

    [Fact]
    public void In_place_of_a_damaged_one_an_older_is_loaded_and_that_is_said()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six, Nine);
        var leftOut = new List<string>();

        LogPosition loaded = files.Load(
            log, (position, _) => position == Nine ? "bytes are wrong." : null, leftOut.Add);

        Assert.Equal(Six, loaded);
        Assert.Equal(["disk:snap/0000000000000009-00000001.snap is damaged: bytes are wrong."], leftOut);
    }

    [Fact]
    public void A_snapshot_that_cannot_be_read_is_not_whole()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six);

        Assert.Equal(Three, files.Load(log, (position, _) => position == Three
            ? null
            : throw new StorageException(StorageFault.Failed, "Input/output error.")));
    }

    [Fact]
    public void One_that_cannot_be_read_stays_and_is_in_the_list_again_after_a_start_or_when_it_is_written_anew()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six);

        files.Load(log, (position, _) => position == Three
            ? null
            : throw new StorageException(StorageFault.Failed, "Input/output error."));

        Assert.Equal([Three], files.List());
        Assert.Equal([Six, Three], new SnapshotFiles(_disk).List());
        Save(files, Six);
        Assert.Equal([Six, Three], files.List());
    }

    [Fact]
    public void One_of_a_later_version_is_named()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six);

        StorageException error = Assert.Throws<StorageException>(
            () => files.Load(log, (_, _) => throw new StorageException(StorageFault.TooNew, "It has format 2.")));

        Assert.Equal(
            (StorageFault.TooNew,
                "disk:snap/0000000000000006-00000001.snap was written by a later version. It has format 2."),
            (error.Fault, error.Message));
    }

    [Fact]
    public void The_last_one_keeps_its_name_even_if_it_is_damaged()
    {
        (SnapshotFiles files, _) = Fill(Three, Six);

        files.SetAside(Six);
        files.SetAside(Three);

        Assert.Empty(files.List());
        Assert.Equal([Three], new SnapshotFiles(_disk).List());
    }

    [Fact]
    public void A_damaged_file_is_kept_until_there_is_a_newer_snapshot_and_another_damaged_one()
    {
        (SnapshotFiles files, _) = Fill(Three, Six);
        files.SetAside(Six);
        Save(files, Nine);
        files.SetAside(Nine);
        Assert.Equal(2, CountDamaged());

        Save(files, new LogPosition(10, 1));
        Save(files, new LogPosition(11, 1));
        files.SetAside(new LogPosition(11, 1));
        Assert.Equal(1, CountDamaged());

        int CountDamaged() => _disk.List("snap").Count(file => file.EndsWith(".damaged", StringComparison.Ordinal));
    }

    [Fact]
    public void Behind_a_damaged_one_the_older_stays_until_there_are_two_new_ones()
    {
        var ten = new LogPosition(10, 1);
        var eleven = new LogPosition(11, 1);
        Fill(Three, Six);

        Assert.Equal(Three, Reopen(next: Nine));
        Assert.Equal(Three, Reopen(next: ten));
        Assert.Equal(ten, Reopen(next: eleven));

        Assert.Equal([eleven, ten], new SnapshotFiles(_disk).List());

        LogPosition Reopen(LogPosition next)
        {
            using DataDirectory directory = OpenMember(_disk);
            using WriteAheadLog log = WriteAheadLog.Open(directory, out RecoveredLog recovered);
            LogPosition loaded = directory.Snapshots.Load(
                recovered, (position, _) => position == Six || position == Nine ? "bytes are wrong." : null);
            if (log.Last.Index < next.Index)
                log.Append(Write(Entries(next.Index, next.Index)));
            Save(directory.Snapshots, next);
            log.SnapshotAt(next);
            return loaded;
        }
    }

    [Fact]
    public void Without_a_whole_snapshot_a_log_from_the_first_entry_on_is_enough()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three);

        Assert.Equal(default, files.Load(log, (_, _) => "no"));
        Assert.Equal(1, log.Entries[0].Index);
    }

    [Fact]
    public void Without_a_whole_snapshot_a_later_log_is_refused()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six);

        StorageException error = Assert.Throws<StorageException>(
            () => files.Load(log, (_, _) => "no", leftOut: fault => Assert.Fail($"No start does without: {fault}")));

        Assert.Equal(StorageFault.Damaged, error.Fault);
    }

    [Fact]
    public void A_snapshot_that_the_log_does_not_continue_is_left_out()
    {
        (SnapshotFiles files, RecoveredLog log) = Fill(Three, Six);
        Save(files, new LogPosition(7, 2));
        Save(files, new LogPosition(100, 1));

        Assert.Equal(Six, files.Load(log, (_, _) => null));
    }

    [Fact]
    public void What_a_snapshot_has_can_be_left_out_of_the_log()
    {
        (_, RecoveredLog log) = Fill(Three, Six);

        Assert.Equal(new long[] { 7, 8, 9 }, log.After(Six).ToArray().Select(entry => entry.Index));
        Assert.True(log.After(Nine).IsEmpty);
        Assert.Equal(log.Entries.Count, log.After(Three).Length);
    }

    [Fact]
    public void An_unfinished_snapshot_does_not_count_and_is_deleted()
    {
        (SnapshotFiles files, _) = Fill(Three);
        using (SnapshotFileWriter writer = files.Create(Six))
            writer.Write([1, 2, 3]);
        _disk.Create("snap/left.tmp");

        OpenMember(_disk).Dispose();

        Assert.Equal([Three], files.List());
        Assert.Single(_disk.List("snap"));
    }

    [Theory, InlineData(3, true), InlineData(2, false)]
    public void A_start_frees_the_room_of_an_unfinished_snapshot_only_if_the_disk_has_little(int more, bool isKept)
    {
        Fill();
        using (IStorageFile left = _disk.Create("snap/left.tmp"))
            left.Write(0, [1, 2, 3]);
        _disk.FreeBytes = DeletedFile.LeastAmpleBytes + more;

        OpenMember(_disk).Dispose();

        Assert.Empty(_disk.List("snap"));
        using IStorageFile next = _disk.Reuse("snap/next.tmp");
        Assert.Equal(isKept ? 3 : 0, next.Length);
    }

    private (SnapshotFiles Files, RecoveredLog Log) Fill(params LogPosition[] snapshots)
    {
        using (DataDirectory directory = OpenMember(_disk))
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
        {
            log.Append(Write(Entries(1, 9)));
            foreach (LogPosition position in snapshots)
            {
                Save(directory.Snapshots, position);
                log.SnapshotAt(position);
            }
        }

        using (DataDirectory directory = OpenMember(_disk))
        using (WriteAheadLog.Open(directory, out RecoveredLog recovered))
            return (directory.Snapshots, recovered);
    }
}
