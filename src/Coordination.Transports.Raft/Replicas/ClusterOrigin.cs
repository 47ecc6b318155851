using System.Buffers.Binary;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The parameters of a cluster's tree. They are set when the cluster is founded, and are part of every configuration of
/// members. The format is little-endian. If the tree began empty: <c>1 u8 | generation i16 | seed u64</c>, where the
/// generation is the upper 16 bits of the base. Otherwise: <c>2 u8 | base i64 | seed u64 | digest u128</c>. If the
/// level is not 1, <c>level u8</c> follows.
/// </summary>
/// <param name="Base">The number that is added to the index of an entry to get its zxid.</param>
/// <param name="PathSeed">See <see cref="TreeSettings.PathSeed"/>.</param>
/// <param name="Tree">
/// The digest of the tree that the cluster began with, which is equal on all founders; 0 for an empty tree.
/// </param>
/// <param name="Level">
/// The feature level in force: see <see cref="FeatureLevels"/>. Only this part ever changes.
/// </param>
internal readonly record struct ClusterOrigin(
    long Base, ulong PathSeed, UInt128 Tree = default, byte Level = FeatureLevels.First)
{
    private const byte EmptyVersion = 1;
    private const byte FilledVersion = 2;
    private const int EmptyLength = 11;
    private const int FilledLength = 33;
    private const int GenerationBits = 48;
    private const long HalfMicrosecondsPerMillisecond = 2_000;
    private const long SlowdownBehindTree = 100;

    /// <summary>
    /// Computes the origin of a cluster with an empty tree. It is equal on all founders. Its zxids are above all those
    /// of an in-memory ensemble, which begin at the number of half microseconds since 1970.
    /// </summary>
    public static ClusterOrigin Of(ReadOnlySpan<Member> founders)
    {
        (long born, ulong seed) = Sum(founders);
        return new ClusterOrigin(((born >> GenerationBits) + 1) << GenerationBits, seed);
    }

    /// <summary>
    /// Computes the origin of a cluster that begins with a tree. Its zxids are above those in the tree, and above all
    /// later ones of the old cluster, because no cluster writes an entry every half microsecond. So clients of the old
    /// cluster never see zxids or fencing tokens go back, however often a backup is restored.
    /// </summary>
    /// <remarks>
    /// The first zxid comes from the founders' clocks. After a wrong clock, the tree's last zxid may be higher. Then
    /// the first zxid is that one plus a hundredth of the clocks' value. This keeps two restorations in order if the
    /// first cluster writes under 20,000 entries a second, and the clocks do not pass the tree between them.
    /// </remarks>
    public static ClusterOrigin Of(ReadOnlySpan<Member> founders, ZnodeTree tree)
    {
        long born = Sum(founders).Born + (1L << GenerationBits);
        long last = tree.LastZxid.Value;
        long first = born > last ? born : last + (born / SlowdownBehindTree);
        return new ClusterOrigin(first, tree.Settings.PathSeed, tree.Digest);
    }

    public Zxid ZxidAt(long index) => new(Base + index);

    /// <summary>The tree before the first entry.</summary>
    public ZnodeTree NewTree() => new(new TreeSettings { PathSeed = PathSeed }, ZxidAt(0));

    public byte[] ToBytes() => Level == FeatureLevels.First ? ToBytesOfFirst() : [.. ToBytesOfFirst(), Level];

    public static bool TryRead(ReadOnlySpan<byte> bytes, out ClusterOrigin origin)
    {
        int length = bytes is [EmptyVersion, ..] ? EmptyLength : FilledLength;
        bool hasLevel = bytes.Length == length + 1;
        bool isOne = TryReadOfFirst(hasLevel ? bytes[..length] : bytes, out origin);
        if (hasLevel)
            origin = origin with { Level = bytes[^1] };
        return isOne;
    }

    private byte[] ToBytesOfFirst()
    {
        if (Tree == default)
        {
            byte[] empty = new byte[EmptyLength];
            empty[0] = EmptyVersion;
            BinaryPrimitives.WriteInt16LittleEndian(empty.AsSpan(1), (short)(Base >> GenerationBits));
            BinaryPrimitives.WriteUInt64LittleEndian(empty.AsSpan(3), PathSeed);
            return empty;
        }

        byte[] bytes = new byte[FilledLength];
        bytes[0] = FilledVersion;
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(1), Base);
        BinaryPrimitives.WriteUInt64LittleEndian(bytes.AsSpan(9), PathSeed);
        BinaryPrimitives.WriteUInt128LittleEndian(bytes.AsSpan(17), Tree);
        return bytes;
    }

    private static bool TryReadOfFirst(ReadOnlySpan<byte> bytes, out ClusterOrigin origin)
    {
        origin = default;
        if (bytes is [EmptyVersion, ..] && bytes.Length == EmptyLength)
        {
            long generation = BinaryPrimitives.ReadInt16LittleEndian(bytes[1..]);
            origin = new ClusterOrigin(
                generation << GenerationBits, BinaryPrimitives.ReadUInt64LittleEndian(bytes[3..]));
            return true;
        }

        if (bytes is not [FilledVersion, ..] || bytes.Length != FilledLength)
            return false;
        origin = new ClusterOrigin(
            BinaryPrimitives.ReadInt64LittleEndian(bytes[1..]),
            BinaryPrimitives.ReadUInt64LittleEndian(bytes[9..]),
            BinaryPrimitives.ReadUInt128LittleEndian(bytes[17..]));
        return true;
    }

    private static (long Born, ulong Seed) Sum(ReadOnlySpan<Member> founders)
    {
        (long bornMs, ulong seed) = (0, 0);
        foreach (Member founder in founders)
        {
            bornMs = Math.Max(bornMs, ReplicaIdentity.BornMs(founder.Incarnation));
            seed ^= BinaryPrimitives.ReadUInt64LittleEndian(founder.Incarnation.ToByteArray().AsSpan(sizeof(ulong)));
        }

        return (bornMs * HalfMicrosecondsPerMillisecond, seed);
    }
}
