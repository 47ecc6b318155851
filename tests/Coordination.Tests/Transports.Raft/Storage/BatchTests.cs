using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

public sealed class BatchTests
{
    private const ulong Nonce = 0x1234_5678_9ABC_DEF0;
    private const int Place = 4096;

    private readonly BatchWriter _writer = new();

    [Fact]
    public void A_batch_is_valid_in_its_place_alone()
    {
        byte[] segment = new byte[SegmentBytes];
        ReadOnlySpan<byte> batch = Seal(Entries(1, 2));
        batch.CopyTo(segment.AsSpan(Place));
        batch.CopyTo(segment.AsSpan(Place + 1024));

        Assert.True(Batch.IsValid(segment, Place, Nonce, out int length));
        Assert.Equal(batch.Length, length);
        Assert.False(Batch.IsValid(segment, Place + 1024, Nonce, out _));
        Assert.False(Batch.IsValid(segment, Place, Nonce ^ (1UL << 40), out _));
    }

    [Theory]
    [InlineData(BatchWriter.SmallBatchesUntilShrinking - 1, true)]
    [InlineData(BatchWriter.SmallBatchesUntilShrinking, false)]
    public void A_very_large_buffer_stays_until_its_burst_is_over(int smallBatches, bool stays)
    {
        _writer.Entry(new Entry(1, 1, EntryKind.Command, new byte[5 << 20]));
        ReadOnlySpan<byte> large = _writer.Seal(1, Nonce, Place);
        _writer.Clear();

        for (int i = 0; i < smallBatches; i++)
        {
            _writer.End();
            _writer.Clear();
        }

        Assert.Equal(stays, _writer.Seal(2, Nonce, Place).Overlaps(large));
    }

    [Fact]
    public void Batches_are_found_where_they_may_begin()
    {
        byte[] segment = new byte[SegmentBytes];
        ReadOnlySpan<byte> batch = Seal(Entries(1, 1));
        batch.CopyTo(segment.AsSpan(Place + 3));
        batch.CopyTo(segment.AsSpan(Place + 1024));

        Assert.Equal(Place + 1024, Batch.Find(segment, Place, Nonce));
        Assert.Equal(-1, Batch.Find(segment, Place + 1025, Nonce));
    }

    [Fact]
    public void Data_that_looks_like_a_batch_is_none()
    {
        var forged = new Entry(1, 1, EntryKind.Command, Seal(Entries(1, 1)).ToArray());
        _writer.Clear();

        byte[] segment = new byte[SegmentBytes];
        Seal([forged]).CopyTo(segment.AsSpan(Place));

        Assert.True(Batch.IsValid(segment, Place, Nonce, out int length));
        for (int offset = Place + 8; offset < Place + length; offset += 8)
            Assert.False(Batch.IsValid(segment, offset, Nonce, out _));
    }

    private ReadOnlySpan<byte> Seal(Entry[] entries)
    {
        foreach (Entry entry in entries)
            _writer.Entry(entry);
        return _writer.Seal(number: 1, Nonce, Place);
    }
}
