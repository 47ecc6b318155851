using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>A small directory, and what becomes of it when something in it has changed.</summary>
internal static class DamagedLog
{
    /// <summary>
    /// Changes a byte of the newest segment where the mark is lost too: either the directory is refused, or nothing but
    /// the last batch is missing.
    /// </summary>
    public static void ChangeWithoutMark(ulong seed)
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        DurableMark.Create(disk);
        RecoveredLog whole = Open(disk.Copy());
        byte[] bytes = disk.Files[Newest(disk)].Bytes;
        int end = Array.FindLastIndex(bytes, value => value != 0) + 1;
        CheckWithoutMark(disk, whole, new SeededRandom(seed).Next(SegmentHeader.Size, end));
    }

    /// <inheritdoc cref="ChangeWithoutMark" />
    /// <param name="disk">The directory without its mark; a copy of it is changed.</param>
    /// <param name="whole">What its log holds.</param>
    /// <param name="offset">Which byte.</param>
    public static void CheckWithoutMark(SimulatedDisk disk, RecoveredLog whole, int offset)
    {
        SimulatedDisk copy = disk.Copy();
        copy.Files[Newest(disk)].Bytes[offset] ^= 0x55;

        // The last batch puts another entry in the place of the last one.
        if (OpenOrRefuse(copy) is { } recovered)
            Assert.Equal(Positions(whole)[..^1], Positions(recovered)[..^1]);
    }

    public static string Newest(SimulatedDisk disk) =>
        disk.Files.Keys.Where(file => file.StartsWith("log/0", StringComparison.Ordinal)).Max()!; // There is one.

    /// <summary>The offsets at which the last valid batch of the newest segment begins and ends.</summary>
    public static (int Start, int End) FindLastBatch(SimulatedDisk disk)
    {
        byte[] bytes = disk.Files[Newest(disk)].Bytes;
        ulong nonce = SegmentHeader.Read(bytes, Newest(disk)).Nonce;
        (int start, int end) = (0, SegmentHeader.Size);
        while (Batch.IsValid(bytes, end, nonce, out int length))
            (start, end) = (end, end + length);
        return (start, end);
    }

    public static RecoveredLog? OpenOrRefuse(SimulatedDisk disk)
    {
        try
        {
            return Open(disk);
        }
        catch (StorageException error)
        {
            Assert.True(error.Fault is StorageFault.Damaged or StorageFault.Foreign or StorageFault.TooNew);
            Assert.StartsWith("disk:", error.Message);
            return null;
        }
    }

    public static RecoveredLog Open(SimulatedDisk disk)
    {
        using DataDirectory directory = OpenMember(disk);
        using (WriteAheadLog.Open(directory, out RecoveredLog recovered))
            return recovered;
    }

    /// <summary>Writes entries one by one, each with a batch of its own, and one in the place of the last.</summary>
    public static SimulatedDisk Fill(int segmentBytes, int writes, int entryBytes)
    {
        var disk = new SimulatedDisk(new SeededRandom(1));
        using DataDirectory directory = OpenMember(disk, Options() with { SegmentBytes = segmentBytes });
        using WriteAheadLog log = WriteAheadLog.Open(directory, out _);
        for (int i = 1; i <= writes; i++)
        {
            log.Append(new LogWrite(new HardState(1 + (i / 5), 1, i - 1), null, Entries(i, i, bytes: entryBytes)));
            if (i == writes / 2)
                log.SnapshotAt(new LogPosition(i / 2, 1));
        }

        log.Append(new LogWrite(null, writes, Entries(writes, writes, term: writes, bytes: entryBytes)));
        return disk;
    }

    private static LogPosition[] Positions(RecoveredLog log) => [.. log.Entries.Select(entry => entry.Position)];
}
