using System.Buffers.Binary;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>The header of a snapshot tells damage from a later format.</summary>
public sealed class SnapshotHeaderTests
{
    private static readonly Guid Cluster = new(5, 0, 0, new byte[8]);

    private static readonly SnapshotHeader WithoutCluster =
        new(new LogPosition(7, 2), new Membership([new Member(1, default, MemberRoles.Voter, "a:1")]));

    private static readonly BaseLink Link = new(new BaseName(new LogPosition(6, 1), Copy: 1), ChangesBytes: 9);

    private byte[] _bytes = (WithoutCluster with { Cluster = Cluster }).ToBytes();

    /// <summary>Format 1 is that of <c>Goldens/replica-1.txt</c>.</summary>
    [Fact]
    public void Format_2_is_format_1_with_the_cluster_before_the_members()
    {
        byte[] first = WithoutCluster.ToBytes();
        using IStorageFile file = new SimulatedDisk(new SeededRandom(1)).Create("snapshot");
        file.Write(0, _bytes);

        Assert.Equal([2, 0, 0, 0], _bytes[8..12]);
        Assert.Equal([.. first[20..36], 5, .. new byte[15], .. first[36..]], _bytes[20..]);
        Assert.True(SnapshotHeader.TryRead(file, out SnapshotHeader? read, out int length));
        Assert.Equal((Cluster, _bytes.Length), (read.Cluster, length));
    }

    [Fact]
    public void Format_3_is_format_2_with_the_link_before_the_members()
    {
        byte[] third = (WithoutCluster with { Cluster = Cluster, Link = Link }).ToBytes();
        using IStorageFile file = new SimulatedDisk(new SeededRandom(1)).Create("snapshot");
        file.Write(0, third);

        byte[] link = [6, .. new byte[7], 1, .. new byte[7], 1, 9, .. new byte[7]];
        Assert.Equal([3, 0, 0, 0], third[8..12]);
        Assert.Equal([.. _bytes[20..52], .. link, .. _bytes[52..]], third[20..]);
        Assert.True(SnapshotHeader.TryRead(file, out SnapshotHeader? read, out int length));
        Assert.Equal((Cluster, Link, third.Length), (read.Cluster, read.Link, length));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void Every_flipped_bit_is_damage(bool isLinked)
    {
        _bytes = (WithoutCluster with { Cluster = Cluster, Link = isLinked ? Link : null }).ToBytes();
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
        BinaryPrimitives.WriteUInt32LittleEndian(_bytes.AsSpan(8), 4);
        BinaryPrimitives.WriteUInt32LittleEndian(_bytes.AsSpan(12), Checksum.Of(_bytes.AsSpan(16)) + 3);

        StorageException error = Assert.Throws<StorageException>(() => TryRead());

        Assert.Equal(
            (StorageFault.TooNew, "A snapshot has format 4, and this version reads up to 3."),
            (error.Fault, error.Message));
    }

    private bool TryRead()
    {
        using IStorageFile file = new SimulatedDisk(new SeededRandom(1)).Create("snapshot");
        file.Write(0, _bytes);
        return SnapshotHeader.TryRead(file, out _, out _);
    }
}
