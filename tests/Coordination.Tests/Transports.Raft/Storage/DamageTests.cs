using System.Buffers.Binary;
using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.DamagedLog;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>A damaged directory is refused, or all of it is there: nothing durable is left out in silence.</summary>
public sealed class DamageTests
{
    private const int SectorBytes = 512;

    // A quick run changes every third byte.
    private static readonly int ByteStep = TestScale.Factor > 1 ? 1 : 3;

    private readonly SeededRandom _random = new(1);

    [Fact]
    public void Every_byte_of_a_small_directory_may_change()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string expected = Describe(Open(disk.Copy()));

        foreach ((string name, SimulatedFile file) in disk.Files)
        {
            for (int offset = 0; offset < file.Bytes.Length; offset += ByteStep)
                Check(disk, expected, copy => copy.Files[name].Bytes[offset] ^= (byte)_random.Next(1, 256));
        }
    }

    [Fact]
    public void Every_sector_of_a_small_directory_may_be_lost_or_written_elsewhere()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string expected = Describe(Open(disk.Copy()));

        foreach ((string name, SimulatedFile file) in disk.Files)
        {
            for (int offset = 0; offset < file.Bytes.Length; offset += SectorBytes)
            {
                int length = Math.Min(SectorBytes, file.Bytes.Length - offset);
                int other = _random.Next(file.Bytes.Length - length + 1);
                Check(disk, expected, copy => copy.Files[name].Bytes.AsSpan(offset, length).Clear());
                Check(disk, expected, copy => copy.Files[name].Bytes.AsSpan(offset, length)
                    .CopyTo(copy.Files[name].Bytes.AsSpan(other)));
                Check(disk, expected, copy => copy.Files[name].Resize(offset));
            }
        }
    }

    [Fact]
    public void Any_byte_of_a_large_directory_may_change()
    {
        SimulatedDisk disk = Fill(segmentBytes: 256 << 10, writes: 600, entryBytes: 1000);
        string expected = Describe(Open(disk.Copy()));
        string[] names = [.. disk.Files.Keys];

        for (int i = 0; i < TestScale.Cases(200, quick: 50); i++)
        {
            string name = names[_random.Next(names.Length)];
            int offset = _random.Next(disk.Files[name].Bytes.Length);
            Check(disk, expected, copy => copy.Files[name].Bytes[offset] ^= (byte)_random.Next(1, 256));
        }
    }

    [Fact]
    public void Any_file_may_be_missing()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string expected = Describe(Open(disk.Copy()));

        foreach (string name in disk.Files.Keys)
            Check(disk, expected, copy => copy.Delete(name));
    }

    [Theory, InlineData(null), InlineData(DurableMark.FileBytes - 1)]
    public void A_copy_that_was_interrupted_before_the_mark_is_refused_and_stays_as_it_is(int? markBytes)
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        disk.Files[Newest(disk)].Bytes.AsSpan(FindLastBatch(disk).Start).Clear();
        disk.Delete(DurableMark.Name);
        if (markBytes is { } bytes)
            disk.Replace(DurableMark.Name, new byte[bytes]);

        string refusal = Assert.Throws<StorageException>(() => Open(disk)).Message;

        Assert.StartsWith("disk:mark is missing", refusal, StringComparison.Ordinal);
        Assert.Contains("replace that member. Never create the file for it", refusal, StringComparison.Ordinal);
        Assert.Equal(refusal, Assert.Throws<StorageException>(() => Open(disk)).Message);
        disk.Replace(DurableMark.Name, new byte[8192]);
        Assert.Equal(new LogPosition(12, 1), Open(disk).Last);
    }

    [Theory, InlineData(0), InlineData(DurableMark.FileBytes / 2)]
    public void A_mark_of_a_later_version_is_refused_but_a_damaged_version_is_not(int offset)
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string expected = Describe(Open(disk.Copy()));
        Span<byte> slot = disk.Files[DurableMark.Name].Bytes.AsSpan(offset);
        slot[7] = (byte)'2';
        Assert.Equal(expected, Describe(Open(disk.Copy())));
        BinaryPrimitives.WriteUInt32LittleEndian(slot[24..], Checksum.Of(slot[..24]));

        StorageException refused = Assert.Throws<StorageException>(() => Open(disk));

        Assert.Equal(StorageFault.TooNew, refused.Fault);
        Assert.StartsWith($"disk:mark was written by a later version: offset {offset} ", refused.Message);
    }

    [Fact]
    public void Without_the_mark_the_last_batch_alone_can_be_lost()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        DurableMark.Create(disk);
        RecoveredLog whole = Open(disk.Copy());
        string name = Newest(disk);

        for (int offset = SegmentHeader.Size; offset < disk.Files[name].Bytes.Length; offset += 16)
            CheckWithoutMark(disk, whole, offset);
    }

    [Fact]
    public void A_last_batch_that_an_opening_made_durable_cannot_be_lost()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        DurableMark.Create(disk); // As if the machine had stopped before the mark was on the disk.
        Open(disk);
        string name = Newest(disk);
        int last = Array.FindLastIndex(disk.Files[name].Bytes, value => value != 0);
        disk.Files[name].Bytes[last] ^= 1;

        StorageException error = Assert.Throws<StorageException>(() => Open(disk));

        Assert.Equal(StorageFault.Damaged, error.Fault);
    }

    [Fact]
    public void An_unfinished_batch_is_told_and_kept_though_its_beginning_is_missing()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        DurableMark.Create(disk);
        string name = Newest(disk);
        byte[] bytes = disk.Files[name].Bytes;
        int last = FindLastBatch(disk).Start;
        bytes.AsSpan(last, Batch.HeaderBytes).Clear();
        byte[] left = bytes[..(Array.FindLastIndex(bytes, value => value != 0) + 1)];

        RecoveredLog recovered = Open(disk);

        Assert.Equal($"disk:{name} ends at offset {last} in a batch that was never finished.", recovered.Warning);
        Assert.Equal(left, disk.Files[$"{name}.torn"].Bytes);
    }

    [Fact]
    public void A_segment_that_does_not_continue_the_one_before_is_refused()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string name = Newest(disk);
        SegmentHeader header = SegmentHeader.Read(disk.Files[name].Bytes, name);
        LogState state = header.State;
        state.HardState = state.HardState with { Term = 99 };
        (header with { State = state }).Write(disk.Files[name].Bytes);

        StorageException error = Assert.Throws<StorageException>(() => Open(disk));

        Assert.StartsWith($"disk:{name} does not continue disk:log/0", error.Message);
    }

    [Fact]
    public void A_newest_segment_that_is_missing_is_named()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string name = Newest(disk);
        disk.Delete(name);

        StorageException error = Assert.Throws<StorageException>(() => Open(disk));

        Assert.StartsWith($"disk:{name} is missing: batch ", error.Message);
    }

    [Fact]
    public void A_refused_directory_stays_as_it_is()
    {
        SimulatedDisk disk = Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string name = Newest(disk);
        disk.Files[name].Bytes[SegmentHeader.Size + 100] ^= 1;
        var before = disk.Files.ToDictionary(file => file.Key, file => file.Value.Bytes.ToArray());

        StorageException error = Assert.Throws<StorageException>(() => Open(disk));

        Assert.Equal(StorageFault.Damaged, error.Fault);
        Assert.StartsWith($"disk:{name} is damaged at offset 4096:", error.Message);
        Assert.Equal(before.Keys.Order(), disk.Files.Keys.Order());
        Assert.All(before, file => Assert.Equal(file.Value, disk.Files[file.Key].Bytes));
    }

    private static void Check(SimulatedDisk disk, string expected, Action<SimulatedDisk> damage)
    {
        SimulatedDisk copy = disk.Copy();
        damage(copy);
        if (OpenOrRefuse(copy) is { } recovered)
            Assert.Equal(expected, Describe(recovered));
    }
}
