using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

public sealed class WriteAheadLogTests
{
    private readonly SimulatedDisk _disk = new(new SeededRandom(1));
    private StorageOptions _options = Options();

    [Fact]
    public void A_new_log_is_empty()
    {
        RecoveredLog log = Reopen(_ => { });

        Assert.Empty(log.Entries.ToArray());
        Assert.Equal(default, log.HardState);
        Assert.Equal(default, log.Last);
    }

    [Fact]
    public void What_was_appended_is_there_again()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(new LogWrite(new HardState(1, 1, 0), null, Entries(1, 3)));
            log.Append(new LogWrite(new HardState(2, 3, 2), null, Entries(4, 4, term: 2)));
        });

        Assert.Equal(
            Describe(new HardState(2, 3, 2), default, default, [.. Entries(1, 3), .. Entries(4, 4, term: 2)]),
            Describe(recovered));
        Assert.Equal(new LogPosition(4, 2), recovered.Last);
        Assert.Null(recovered.Warning);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Without_file_handles_old_files_stay_until_a_later_snapshot(bool isInstalled)
    {
        using DataDirectory directory = OpenMember(_disk);
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        log.Append(Write(Entries(1, 100, bytes: 500)));
        string[] old = [$"log/{_disk.List("log").Min()}", "snap/0000000000000032-00000001.snap"];
        Save(directory.Snapshots, new(50, 1));
        log.SnapshotAt(new(50, 1));
        Save(directory.Snapshots, new(100, 1));

        _disk.LacksHandles = true;
        (isInstalled ? log.InstalledAt : (Action<LogPosition>)log.SnapshotAt)(new(100, 1));
        log.Append(Write(Entries(101, 102)));
        Assert.Equal(2, old.Count(_disk.Files.ContainsKey));

        _disk.LacksHandles = false;
        for (long index = 101; index <= 102; index++)
        {
            Save(directory.Snapshots, new(index, 1));
            log.SnapshotAt(new(index, 1));
        }

        Assert.DoesNotContain(old, _disk.Files.ContainsKey);
    }

    [Fact]
    public void Truncated_entries_do_not_return()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(Write(Entries(1, 9)));
            log.Append(new LogWrite(null, 4, Entries(4, 5, term: 2)));
        });

        Assert.Equal([1, 1, 1, 2, 2], recovered.Entries.Select(entry => entry.Term));
    }

    [Fact]
    public void Several_writes_cost_one_sync()
    {
        Reopen(log =>
        {
            int steps = _disk.Steps;
            log.Append([Write(Entries(1, 2)), new LogWrite(new HardState(1, 0, 1), null, Entries(3, 4))]);

            // Write, sync, mark.
            Assert.Equal(3, _disk.Steps - steps);
            Assert.Equal(4, log.Last.Index);
        });
    }

    [Theory]
    [InlineData(SegmentBytes, 1, 5000)]
    [InlineData(SegmentBytes, 1, 100_000)]
    [InlineData(SegmentBytes, 50, 1000)]
    [InlineData(4 << 20, 70_000, 10)]
    [InlineData(16 << 20, 1, BatchWriter.MostPayloadBytes)]
    public void A_write_of_any_size_crosses_segments(int segmentBytes, int count, int bytes)
    {
        if (bytes == BatchWriter.MostPayloadBytes)
            TestScale.SkipIfQuick();
        _options = Options() with { SegmentBytes = segmentBytes };
        Entry[] entries = Entries(2, count + 1, bytes: bytes);

        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(Write(Entries(1, 1)));
            log.Append(Write(entries));
            log.Append(Write(Entries(count + 2, count + 2)));
        });

        Assert.Equal(count + 2, recovered.Entries.Count);
        Assert.All(entries, entry =>
            Assert.True(entry.Payload.Span.SequenceEqual(recovered.Entries[(int)entry.Index - 1].Payload.Span)));
    }

    [Fact]
    public void Two_snapshots_are_kept_and_the_log_behind_the_older()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            for (int i = 1; i <= 100; i++)
            {
                log.Append(Write(Entries(i, i, bytes: 1000)));
                if (i % 25 != 0)
                    continue;
                var position = new LogPosition(i - 5, 1);
                Save(new SnapshotFiles(_disk), position);
                log.SnapshotAt(position);
            }
        });

        Assert.Equal(new LogPosition(70, 1), recovered.Start);
        Assert.Equal(new LogPosition(95, 1), recovered.Snapshot);
        Assert.Equal((71, 100), (recovered.Entries[0].Index, recovered.Last.Index));
        Assert.InRange(Files(".log"), 10, 12); // Three entries each.
    }

    [Fact]
    public void A_deleted_segment_with_a_truncation_may_come_back()
    {
        using DataDirectory directory = OpenMember(_disk, _options);
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
        {
            log.Append(Write(Entries(1, 29, bytes: 1000)));
            string truncating = DamagedLog.Newest(_disk);
            log.Append(new LogWrite(null, 5, Entries(5, 5, term: 2)));
            log.Append(Write(Entries(6, 40, term: 2, bytes: 1000)));
            byte[] deleted = _disk.Files[truncating].Bytes;
            foreach (LogPosition position in (LogPosition[])[new(7, 2), new(35, 2)])
            {
                Save(directory.Snapshots, position);
                log.SnapshotAt(position);
            }

            Assert.DoesNotContain(truncating, _disk.Files.Keys);
            using IStorageFile file = _disk.Create(truncating);
            file.Write(0, deleted);
        }

        using WriteAheadLog again = WriteAheadLog.Open(directory, out RecoveredLog recovered, firstNeeded: 35);

        Assert.InRange(recovered.Start.Index, 30, 35);
        Assert.Equal(new LogPosition(40, 2), recovered.Last);
    }

    [Fact]
    public void An_installed_snapshot_takes_the_place_of_the_log()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(Write(Entries(1, 9)));
            log.InstalledAt(new LogPosition(1000, 7));
            log.Append(Write(Entries(1001, 1002, term: 8)));
        });

        Assert.Equal(new LogPosition(1000, 7), recovered.Start);
        Assert.Equal(new LogPosition(1000, 7), recovered.Snapshot);
        Assert.Equal([1001, 1002], recovered.Entries.Select(entry => entry.Index));
    }

    [Fact]
    public void An_installed_snapshot_brings_its_term()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(new LogWrite(new HardState(3, 2, 0), null, Entries(1, 9, term: 3)));
            log.InstalledAt(new LogPosition(1000, 7));
        });

        Assert.Equal(new HardState(7, 0, 1000), recovered.HardState);
    }

    [Fact]
    public void A_snapshot_that_is_older_than_an_installed_one_does_not_count()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(Write(Entries(1, 9)));
            log.InstalledAt(new LogPosition(1000, 7));
            log.SnapshotAt(new LogPosition(9, 1));
        });

        Assert.Equal(new LogPosition(1000, 7), recovered.Snapshot);
    }

    [Fact]
    public void A_write_that_does_not_continue_the_log_is_refused_and_changes_nothing()
    {
        RecoveredLog recovered = Reopen(log =>
        {
            log.Append(Write(Entries(1, 3)));
            Assert.Throws<ArgumentException>(() => log.Append(Write(Entries(5, 5))));
            Assert.Throws<ArgumentException>(() => log.Append(Write(Entries(3, 3))));
            Assert.Throws<ArgumentException>(() => log.Append(new LogWrite(null, 5, Entries(5, 5))));
            Assert.Throws<ArgumentException>(() => log.Append(new LogWrite(null, 2, default)));
            Assert.Throws<ArgumentOutOfRangeException>(() => log.SnapshotAt(new LogPosition(4, 1)));
            log.Append(Write(Entries(4, 4)));
        });

        Assert.Equal(4, recovered.Entries.Count);
    }

    [Fact]
    public void After_a_failed_sync_nothing_more_is_taken()
    {
        using DataDirectory directory = OpenMember(_disk);
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        _disk.Plan = (_disk.Steps + 2, DiskFault.Error);

        Assert.Throws<StorageException>(() => log.Append(Write(Entries(1, 1))));
        StorageException error = Assert.Throws<StorageException>(() => log.Append(Write(Entries(1, 1))));

        Assert.Equal(StorageFault.Failed, error.Fault);
        Assert.Contains("disk:log/", error.Message);
    }

    [Fact]
    public void A_disk_that_is_full_shows_before_the_log_is()
    {
        var work = new LaterWork();
        using (DataDirectory directory = OpenMember(_disk, _options with { Background = work }))
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
        {
            _disk.Plan = (_disk.Steps + 1, DiskFault.Full);
            log.Append(Write(Entries(1, 1)));
            work.Run();
            Assert.Equal(StorageFault.Full, log.Shortage?.Fault);

            log.Append(Write(Entries(2, 2)));
            LogWrite large = Write(Entries(3, 3, bytes: 4000));
            StorageException error = Assert.Throws<StorageException>(() => log.Append(large));
            Assert.Equal(StorageFault.Full, error.Fault);
        }

        _disk.Kill();
        Assert.Equal(2, Reopen(_ => { }).Last.Index);
    }

    [Fact]
    public void After_a_failed_sync_of_the_next_segment_nothing_more_is_written()
    {
        var work = new LaterWork();
        using DataDirectory directory = OpenMember(_disk, _options with { Background = work });
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        _disk.Plan = (_disk.Steps + 3, DiskFault.Error);
        work.Run();

        StorageException error = Assert.Throws<StorageException>(() => log.Append(Write(Entries(1, 1))));

        Assert.Equal("disk:log/next failed.", error.Message);
    }

    /// <summary>The disk was full, and the log before the snapshot is what fills it.</summary>
    [Fact]
    public void After_a_snapshot_the_next_segment_is_prepared_again()
    {
        var work = new LaterWork();
        using DataDirectory directory = OpenMember(_disk, _options with { Background = work });
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        _disk.Plan = (_disk.Steps + 1, DiskFault.Full);
        log.Append(Write(Entries(1, 1)));
        work.Run();
        Assert.NotNull(log.Shortage);
        Assert.DoesNotContain("next", _disk.List("log")); // The snapshot needs the room.

        _disk.Spare();
        log.SnapshotAt(new LogPosition(1, 1));
        work.Run();

        Assert.Null(log.Shortage);
    }

    /// <summary>The next attempt fails anew if the disk is still full, and that calls for the next snapshot.</summary>
    /// <remarks>A snapshot is repeated if the replica has applied nothing since the last one.</remarks>
    [Theory, InlineData(false), InlineData(true)]
    public void The_next_segment_is_tried_again_if_only_a_second_snapshot_makes_room(bool isRepeated)
    {
        var work = new LaterWork();
        using DataDirectory directory = OpenMember(_disk, _options with { Background = work });
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        Save(directory.Snapshots, new LogPosition(5, 1));
        log.InstalledAt(new LogPosition(5, 1));
        log.Append(Write(Entries(6, 25, bytes: 1000)));
        _disk.Plan = (_disk.Steps + 1, DiskFault.Full);
        work.Run();
        Assert.NotNull(log.Shortage);
        _disk.Spare();

        Save(directory.Snapshots, log.Last);
        log.SnapshotAt(log.Last);
        if (isRepeated)
        {
            _disk.Plan = (_disk.Steps + 1, DiskFault.Full);
            work.Run();
            _disk.Spare();
            log.SnapshotAt(log.Last);
            work.Run();
            Assert.NotNull(log.Shortage); // An attempt before the next write could call for this snapshot again.
            log.Append(Write(Entries(26, 26)));
        }

        work.Run();

        Assert.Null(log.Shortage);
    }

    private int Files(string extension) =>
        _disk.List("log").Count(file => file.EndsWith(extension, StringComparison.Ordinal));

    private RecoveredLog Reopen(Action<WriteAheadLog> use)
    {
        using (DataDirectory directory = OpenMember(_disk, _options))
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
            use(log);

        using (DataDirectory directory = OpenMember(_disk, _options))
        using (WriteAheadLog.Open(directory, out RecoveredLog recovered))
            return recovered;
    }
}
