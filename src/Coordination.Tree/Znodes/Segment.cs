namespace Coordination.Tree.Znodes;

/// <summary>An array with the records of many znodes, one after the other.</summary>
/// <param name="number">Its number, by which znodes refer to it.</param>
/// <param name="bytes">The array.</param>
/// <param name="captures">The number of captures before its first record.</param>
internal sealed class Segment(int number, byte[] bytes, int captures)
{
    public int Number { get; } = number;

    public byte[] Bytes { get; } = bytes;

    /// <summary>If <see cref="ZnodeSlots.Captures"/> is still this number, no image has the array.</summary>
    public int Captures { get; } = captures;

    /// <summary>The end of the last record.</summary>
    public int UsedBytes { get; set; }

    /// <summary>The end of the memory that was announced: see <see cref="RecordSegments.Announce"/>.</summary>
    public int AnnouncedBytes { get; set; }

    /// <summary>
    /// The size of the records that have left their slots. It is too large if a failed multi has put some back. That
    /// does no harm, because it only decides when the segment is emptied.
    /// </summary>
    public long DeadBytes { get; set; }

    public RecordPlace PlaceAt(int offset) => new(Bytes, offset, Number);
}
