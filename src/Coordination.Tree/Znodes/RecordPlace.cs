namespace Coordination.Tree.Znodes;

/// <summary>The memory for the record of a znode.</summary>
/// <param name="Bytes">The array.</param>
/// <param name="Offset">The beginning of the record in the array.</param>
/// <param name="Segment">The number of the <see cref="Znodes.Segment"/>, or <see cref="NoSegment"/>.</param>
internal readonly record struct RecordPlace(byte[] Bytes, int Offset, int Segment)
{
    /// <summary>The segment of a record that has an array of its own.</summary>
    public const int NoSegment = 0;

    /// <summary>Allocates an array for one record. One more byte is for <see cref="Znode.IsShared"/>.</summary>
    public static RecordPlace Own(int length)
    {
        byte[] bytes = GC.AllocateUninitializedArray<byte>(length + 1);
        bytes[length] = 0;
        return new(bytes, 0, NoSegment);
    }
}
