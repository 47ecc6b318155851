using System.Buffers.Binary;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The header of a snapshot tells damage from a later format.</summary>
public sealed class SnapshotHeaderTests
{
    private readonly byte[] _bytes = new SnapshotHeader(
        new LogPosition(7, 2), new Membership([new Member(1, default, MemberRoles.Voter, "a:1")])).ToBytes();

    [Fact]
    public void Every_flipped_bit_is_damage()
    {
        Assert.True(TryRead());
        for (int bit = 0; bit < 8 * _bytes.Length; bit++)
        {
            _bytes[bit / 8] ^= (byte)(1 << (bit % 8));
            Assert.False(TryRead(), $"Bit {bit} was not noticed.");
            _bytes[bit / 8] ^= (byte)(1 << (bit % 8));
        }
    }

    [Fact]
    public void A_later_format_with_its_checksum_is_named()
    {
        BinaryPrimitives.WriteUInt32LittleEndian(_bytes.AsSpan(8), 2);
        BinaryPrimitives.WriteUInt32LittleEndian(_bytes.AsSpan(12), Checksum.Of(_bytes.AsSpan(16)) + 1);

        StorageException error = Assert.Throws<StorageException>(() => TryRead());

        Assert.Equal(
            (StorageFault.TooNew, "A snapshot has format 2, and this version reads up to 1."),
            (error.Fault, error.Message));
    }

    private bool TryRead()
    {
        using IStorageFile file = new SimulatedDisk(new SeededRandom(1)).Create("snapshot");
        file.Write(0, _bytes);
        return SnapshotHeader.TryRead(file, out _, out _);
    }
}
