namespace Coordination.Tree.Znodes;

/// <summary>The memory for the record of a znode.</summary>
/// <param name="Bytes">The array.</param>
/// <param name="Offset">The beginning of the record in the array.</param>
/// <param name="Segment">The number of the <see cref="Znodes.Segment"/>, or <see cref="NoSegment"/>.</param>
internal readonly record struct RecordPlace(byte[] Bytes, int Offset, int Segment)
{
    /// <summary>The segment of a record that has an array of its own.</summary>
    public const int NoSegment = 0;

    /// <summary>Allocates an array for one record.</summary>
    public static RecordPlace Own(int length) => new(GC.AllocateUninitializedArray<byte>(length), 0, NoSegment);
}
