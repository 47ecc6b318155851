using System.Buffers.Binary;
using System.Numerics;
using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.DamagedLog;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>The last batch of a log after a power cut that has lost the mark: damaged, or incomplete?</summary>
public sealed class FlippedBitTests
{
    private const int SectorBytes = 512;

    [Fact]
    public void A_flip_of_any_bit_is_refused()
    {
        (SimulatedDisk disk, int start, int end) = WriteLast([1, 0, 2, 0, 0, 255, 3]);

        for (int bit = 8 * start; bit < 8 * end; bit++)
        {
            SimulatedDisk copy = disk.Copy();
            copy.Files[Newest(disk)].Flip(bit);

            StorageException error = Assert.Throws<StorageException>(() => Open(copy));

            Assert.StartsWith($"disk:{Newest(disk)} is damaged at offset {start}:", error.Message);
        }
    }

    // The last byte has a single bit, so one of the cuts is also a flip.
    [Fact]
    public void A_write_that_ends_at_any_byte_is_dropped()
    {
        (SimulatedDisk disk, int start, int end) = WriteLast([255, 255, 1]);
        int written = Array.FindLastIndex(disk.Files[Newest(disk)].Bytes, value => value != 0) + 1;

        for (int cut = start; cut < written; cut++)
        {
            SimulatedDisk copy = disk.Copy();
            copy.Files[Newest(disk)].Bytes.AsSpan(cut..end).Clear();

            Assert.Equal(1, Open(copy).Last.Index);
        }
    }

    // Each sector in the middle has a single bit, so its loss is also a flip.
    [Fact]
    public void A_write_that_lacks_any_sector_is_dropped()
    {
        byte[] payload = [.. Enumerable.Range(1, 4 * SectorBytes).Select(i => (byte)(i % SectorBytes == 0 ? 1 : 0))];
        (SimulatedDisk disk, int start, int end) = WriteLast(payload);

        for (int sector = start / SectorBytes * SectorBytes; sector < end; sector += SectorBytes)
        {
            SimulatedDisk copy = disk.Copy();
            copy.Files[Newest(disk)].Bytes.AsSpan(Math.Max(start, sector)..(sector + SectorBytes)).Clear();

            Assert.Equal(1, Open(copy).Last.Index);
        }
    }

    // The last sector holds only the CRC of one bit. A CRC is linear, so the loss of this sector changes the checksum
    // like a flip in the byte before it.
    [Fact]
    public void A_write_that_lacks_its_last_partial_sector_is_dropped_though_the_checksum_names_a_bit()
    {
        byte[] payload = [.. Enumerable.Repeat((byte)255, SectorBytes)];
        (SimulatedDisk disk, int start, int end) = WriteLast(payload);
        int sector = end / SectorBytes * SectorBytes;
        Span<byte> lost = payload.AsSpan(sector - disk.Files[Newest(disk)].Bytes.AsSpan().IndexOf(payload));
        lost.Clear();
        BinaryPrimitives.WriteUInt32LittleEndian(lost, BitOperations.Crc32C(0, (byte)1));
        disk = WriteLast(payload).Disk;
        byte[] bytes = disk.Files[Newest(disk)].Bytes;
        ulong nonce = SegmentHeader.Read(bytes, Newest(disk)).Nonce;

        bytes.AsSpan(sector..end).Clear();

        uint syndrome = Batch.SyndromeOf(bytes.AsSpan(start..end), nonce, start);
        int checkedFrom = start + Batch.CheckedFrom;
        Assert.Equal(sector - 1, checkedFrom + Checksum.FindFlippedByte(syndrome, end - checkedFrom));
        Assert.Equal(1, Open(disk).Last.Index);
    }

    /// <summary>Writes a log of two entries without a mark. Returns the place of the second one's batch.</summary>
    private static (SimulatedDisk Disk, int Start, int End) WriteLast(byte[] payload)
    {
        var disk = new SimulatedDisk(new SeededRandom(1));
        using (DataDirectory directory = OpenMember(disk, Options() with { SegmentBytes = 16 << 10 }))
        using (WriteAheadLog log = WriteAheadLog.Open(directory, out _))
        {
            log.Append(new LogWrite(new HardState(1, 1, 0), null, Entries(1, 1)));
            log.Append(new LogWrite(null, null, new[] { new Entry(2, 1, EntryKind.Command, payload) }));
        }

        DurableMark.Create(disk);
        (int start, int end) = FindLastBatch(disk);
        return (disk, start, end);
    }
}
