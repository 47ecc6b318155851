using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Imports;

namespace Coordination.Tests.Transports.Raft.Imports;

/// <summary>
/// A ZooKeeper with a <c>dataLogDir</c> has its snapshots in one directory, and what followed in another.
/// </summary>
public sealed class MissingTransactionsTests : IDisposable
{
    private readonly ZooKeeperFiles _files = new();
    private readonly RecordingLogger _log = new();
    private readonly string _replica = Directory.CreateTempSubdirectory("coordination-import-").FullName;

    public MissingTransactionsTests() => _files.WriteSnapshot();

    public void Dispose()
    {
        _files.Dispose();
        _log.Dispose();
        Directory.Delete(_replica, recursive: true);
    }

    [Fact]
    public void A_snapshot_without_any_log_is_refused_unless_that_is_meant()
    {
        IOException refused = Assert.ThrowsAny<IOException>(() => RaftReplica.ImportZooKeeper(_replica, _files.Folder));
        Zxid imported = RaftReplica.ImportZooKeeper(_replica, _files.Folder, _files.Folder + "/");

        Assert.Contains("Name the dataLogDir", refused.Message, StringComparison.Ordinal);
        Assert.Equal(ZooKeeperFiles.SnapshotZxid, imported.Value);
    }

    [Fact]
    public void Logs_that_end_before_the_snapshot_are_warned_of()
    {
        _files.WriteLog();

        ImportWithLoss();

        Assert.Contains("dataLogDir", Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_log_that_was_copied_in_part_is_warned_of_wherever_it_ends()
    {
        _files.Create(0x65, "/a");
        _files.Create(0x66, "/b");
        byte[] whole = File.ReadAllBytes(_files.LogPath);

        for (int length = whole.Length; length >= 0; length--)
        {
            File.WriteAllBytes(_files.LogPath, whole[..length]);
            new ZooKeeperImport(_log, acceptsLoss: true).Read(_files.Folder, logDirectory: null);

            Assert.Equal(whole.Length - length, _log.Lines.Count(line => line.Id == EventIds.ImportLogCutOff));
        }
    }

    [Fact]
    public void A_torn_transaction_and_an_incomplete_snapshot_are_left_out_and_named()
    {
        _files.Create(0x65, "/a");
        long torn = new FileInfo(_files.LogPath).Length - ZooKeeperFiles.PaddingBytes;
        _files.Create(0x66, "/b");
        byte[] log = File.ReadAllBytes(_files.LogPath);
        log[^(ZooKeeperFiles.PaddingBytes + 1)] = 0; // The mark at the end of a transaction.
        File.WriteAllBytes(_files.LogPath, log);
        string incomplete = Path.Combine(_files.Folder, "snapshot.65");
        File.WriteAllBytes(incomplete, "ZKSN"u8);

        Zxid imported = ImportWithLoss();

        Assert.Equal(0x65, imported.Value);
        Assert.StartsWith($"The snapshot {incomplete} is not complete.", TextOf(EventIds.ImportLeftSnapshotOut));
        Assert.StartsWith($"{_files.LogPath} ends at offset {torn} ", TextOf(EventIds.ImportLeftTransactionOut));

        string TextOf(int id) => Assert.Single(_log.Lines, line => line.Id == id).Text;
    }

    [Fact]
    public void Damage_before_the_last_transaction_is_refused_or_warned_of()
    {
        _files.Create(0x65, "/a");
        int first = File.ReadAllBytes(_files.LogPath).Length - ZooKeeperFiles.PaddingBytes;
        _files.Create(0x66, "/b");
        int end = File.ReadAllBytes(_files.LogPath).Length - ZooKeeperFiles.PaddingBytes;
        _files.Create(0x67, "/c");
        byte[] whole = [.. File.ReadAllBytes(_files.LogPath), .. new byte[1 << 16]];

        for (int at = first; at < end; at++)
        {
            RequireNoticed([.. whole[..at], (byte)(whole[at] ^ 0x40), .. whole[(at + 1)..]]);
            RequireNoticed([.. whole[..at], .. new byte[end - at], .. whole[end..]]);
        }

        void RequireNoticed(byte[] damaged)
        {
            using var log = new RecordingLogger();
            File.WriteAllBytes(_files.LogPath, damaged);
            Exception? refused =
                Record.Exception(() => new ZooKeeperImport(log, acceptsLoss: true).Read(_files.Folder, null));
            string text = refused?.Message ?? log.Lines.First().Text;

            Assert.Matches($"is damaged.* at offset {first}", text);
        }
    }

    [Fact]
    public void The_search_behind_the_end_does_not_allocate_the_padding()
    {
        _files.Create(0x65, "/a");
        File.AppendAllBytes(_files.LogPath, new byte[4 << 20]);
        using TransactionLog? log = TransactionLog.Open(_files.LogPath);
        Assert.NotNull(log);
        while (log.TryRead(out _))
            Assert.False(log.IsTorn);

        long before = GC.GetAllocatedBytesForCurrentThread();
        Assert.Null(log.FindBehindEnd());

        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 1 << 20);
    }

    [Theory, InlineData("log.1.bak"), InlineData("log.2.orig"), InlineData("log.2.gz"), InlineData("snapshot.66.tmp")]
    public void A_file_with_an_unknown_ending_is_left_out_and_named(string name)
    {
        _files.Create(0x65, "/a");
        File.Copy(_files.LogPath, Path.Combine(_files.Folder, name));
        _files.Create(0x66, "/b");

        Zxid imported = ImportWithLoss();

        Assert.Equal(0x66, imported.Value);
        Assert.Contains($"{name} is left out", Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
    }

    [Theory, InlineData(0x65, 0), InlineData(0x66, 1), InlineData(0x2_0000_0000, 1)]
    public void A_damaged_snapshot_shows_how_far_the_logs_must_reach(long zxid, int warnings)
    {
        _files.Create(0x65, "/a");
        File.WriteAllBytes(Path.Combine(_files.Folder, $"snapshot.{zxid:x}"), "ZKSN"u8);

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportLogsEndEarly));
    }

    [Theory, InlineData(0x65, 0), InlineData(0x66, 1)]
    public void A_change_during_the_snapshot_shows_how_far_the_logs_must_reach(long zxid, int warnings)
    {
        _files.Znodes.Add(new("/changed", Pzxid: zxid));
        _files.WriteSnapshot();
        _files.Create(0x65, "/a");

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportLogsEndEarly));
    }

    [Theory, InlineData(0x66, 0), InlineData(0x1_0000_0001, 1)]
    public void An_earlier_log_without_its_end_is_warned_of_unless_the_next_one_continues_it(long next, int warnings)
    {
        _files.Create(0x65, "/a");
        File.WriteAllBytes(_files.LogPath, File.ReadAllBytes(_files.LogPath)[..^ZooKeeperFiles.PaddingBytes]);
        using var later = new ZooKeeperFiles();
        later.Create(next, "/b");
        File.Copy(later.LogPath, Path.Combine(_files.Folder, $"log.{next:x}"));

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportLogCutOff));
    }

    [Theory]
    [InlineData(0x65, 0)]
    [InlineData(0x66, 1)]
    [InlineData(0x3_0000_0001, 0)]
    [InlineData(0x3_0000_0002, 1)]
    public void A_gap_is_warned_of_also_at_the_beginning_of_an_epoch(long next, int warnings)
    {
        _files.Create(next, "/a");

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportMissesTransactions));
    }

    [Theory]
    [InlineData(0x65, 0)]
    [InlineData(0x66, 1)]
    [InlineData(0x1_0000_0005, 1)]
    [InlineData(0x1_0000_0000, 0)]
    [InlineData(0x2_0000_0000, 0)]
    [InlineData(0x2_0000_0001, 0)]
    public void A_damaged_snapshot_shows_a_gap_before_a_new_epoch(long zxid, int warnings)
    {
        _files.Create(0x65, "/a");
        _files.Create(0x2_0000_0001, "/b");
        File.WriteAllBytes(Path.Combine(_files.Folder, $"snapshot.{zxid:x}"), "ZKSN"u8);
        File.WriteAllBytes(Path.Combine(_files.Folder, "snapshot.200000001"), "ZKSN"u8);

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportMissesTransactions));
    }

    [Theory, InlineData(0x65, 0), InlineData(0x66, 1)]
    public void A_change_during_the_snapshot_shows_a_gap_before_a_new_epoch(long zxid, int warnings)
    {
        _files.Znodes.AddRange([new("/changed", Pzxid: zxid), new("/elected", Pzxid: 0x1_0000_0000)]);
        _files.WriteSnapshot();
        _files.Create(0x65, "/a");
        _files.Create(0x2_0000_0001, "/b");

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportMissesTransactions));
    }

    [Theory, InlineData("log.65.gz", 0), InlineData("log.66.gz", 1)]
    public void A_packed_log_shows_a_gap_before_a_new_epoch(string name, int warnings)
    {
        _files.Create(0x65, "/a");
        _files.Create(0x2_0000_0001, "/b");
        File.WriteAllBytes(Path.Combine(_files.Folder, name), []);

        ImportWithLoss();

        Assert.Equal(warnings, _log.Lines.Count(line => line.Id == EventIds.ImportMissesTransactions));
    }

    [Fact]
    public void Children_of_a_znode_with_an_old_time_to_live_are_a_loss()
    {
        _files.Znodes.AddRange([new("/lives", Owner: long.MinValue | 60_000), new("/lives/child")]);
        _files.WriteSnapshot();
        _files.Create(0x65, "/a");

        IOException refused = Assert.ThrowsAny<IOException>(() => RaftReplica.ImportZooKeeper(_replica, _files.Folder));
        ImportWithLoss();

        Assert.Contains("left out with them. One is /lives.", refused.Message, StringComparison.Ordinal);
        Assert.Equal(
            [EventIds.ImportLeftSubtreesOut, EventIds.ImportLeftEphemeralsOut], _log.Lines.Select(line => line.Id));
    }

    // A follower has got it from its leader, or the log was truncated after it was taken.
    [Fact]
    public void The_imported_snapshot_fills_a_gap_before_a_new_epoch()
    {
        _files.Create(0x65, "/a");
        _files.Znodes.Add(new("/changed", Pzxid: 0x5000));
        _files.WriteSnapshot(0x5000);
        _files.Create(0x2_0000_0001, "/b");

        ImportWithLoss();

        Assert.Empty(_log.Lines);
    }

    [Fact]
    public void The_logs_need_not_reach_the_election_after_which_the_snapshot_was_taken()
    {
        _files.Create(0x65, "/a");
        _files.Znodes.Add(new("/a", Pzxid: 0x65));
        _files.WriteSnapshot(0x2_0000_0000);

        ImportWithLoss();

        Assert.Empty(_log.Lines);
    }

    [Theory]
    [InlineData("gap", "Transactions are missing between")]
    [InlineData("early end", "but a snapshot has reached")]
    [InlineData("hole", "and goes on at offset")]
    [InlineData("cut", "may have been copied in part")]
    [InlineData("acl", "has lost the ACLs")]
    [InlineData("packed log", "log.68.gz is left out")]
    public void A_loss_is_refused_unless_it_is_accepted(string loss, string text)
    {
        Lose(loss);

        IOException refused =
            Assert.ThrowsAny<IOException>(() => RaftReplica.ImportZooKeeper(_replica, _files.Folder, logger: _log));
        string[] left = Directory.GetFiles(_replica, "founding*");
        ImportWithLoss();

        Assert.Contains(text, refused.Message, StringComparison.Ordinal);
        Assert.EndsWith("To get the rest, import again with acceptLoss.", refused.Message, StringComparison.Ordinal);
        Assert.Empty(left);
        Assert.Contains(text, Assert.Single(_log.Lines).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void What_is_left_out_without_a_loss_is_only_warned_of()
    {
        _files.Znodes.Add(new("/ownerless", Owner: 7));
        _files.WriteSnapshot();
        _files.Create(0x65, "/a");
        _files.Create(0x66, "/torn");
        byte[] log = File.ReadAllBytes(_files.LogPath);
        log[^(ZooKeeperFiles.PaddingBytes + 1)] = 0;
        File.WriteAllBytes(_files.LogPath, log);
        File.WriteAllBytes(_files.LogPath + ".bak", log);
        File.WriteAllBytes(Path.Combine(_files.Folder, "snapshot.65"), "ZKSN"u8);

        Assert.Equal(0x65, RaftReplica.ImportZooKeeper(_replica, _files.Folder, logger: _log).Value);
        Assert.Equal(
            [
                EventIds.ImportLeftSnapshotOut, EventIds.ImportLeftTransactionOut, EventIds.ImportLeftFileOut,
                EventIds.ImportLeftEphemeralsOut,
            ],
            _log.Lines.Select(line => line.Id));
    }

    private Zxid ImportWithLoss() =>
        RaftReplica.ImportZooKeeper(_replica, _files.Folder, logger: _log, acceptLoss: true);

    private void Lose(string loss)
    {
        _files.Create(0x65, "/a");
        int second = File.ReadAllBytes(_files.LogPath).Length - ZooKeeperFiles.PaddingBytes;
        _files.Create(0x66, "/b");
        _files.Create(0x67, "/c");
        byte[] log = File.ReadAllBytes(_files.LogPath);
        switch (loss)
        {
            case "gap":
                _files.Create(0x69, "/d");
                break;
            case "early end":
                _files.WriteSnapshot(0x69);
                break;
            case "hole":
                log.AsSpan(second, ZooKeeperFiles.PaddingBytes).Clear();
                File.WriteAllBytes(_files.LogPath, log);
                break;
            case "cut":
                File.WriteAllBytes(_files.LogPath, log[..second]);
                break;
            case "acl":
                _files.Znodes.Add(new("/closed", Acl: 5));
                _files.WriteSnapshot();
                break;
            case "packed log":
                File.WriteAllBytes(Path.Combine(_files.Folder, "log.68.gz"), []);
                break;
        }
    }
}
