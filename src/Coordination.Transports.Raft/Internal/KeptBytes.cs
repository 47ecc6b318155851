namespace Coordination.Transports.Raft.Internal;

/// <summary>
/// Allocates pieces of memory in shared arrays, because an array for each piece would cost more than its use. No piece
/// is used again, so a reference to it stays valid for ever. The garbage collector frees an array when none of its
/// pieces is referenced.
/// </summary>
/// <param name="arrayBytes">The length of the first shared array, in bytes.</param>
/// <param name="mostArrayBytes">
/// Each further array is twice as long as the last one, up to this length in bytes. Default: 0, for arrays of the same
/// length.
/// </param>
internal sealed class KeptBytes(int arrayBytes, int mostArrayBytes = 0)
{
    /// <summary>The length of arrays for short-lived pieces. The garbage collector frees these arrays early.</summary>
    public const int ForMoments = 64 << 10;

    /// <summary>
    /// The length of arrays for long-lived pieces, such as those in the log of a member. The garbage collector does not
    /// move arrays of 85,000 bytes or more, and does not run more often because of them. It copies smaller long-lived
    /// arrays twice.
    /// </summary>
    public const int ForLong = 512 << 10;

    /// <summary>
    /// The greatest length of such arrays. Most of their memory can consist of large pages: see
    /// <see cref="LargeArrays"/>.
    /// </summary>
    public const int MostForLong = 4 << 20;

    private byte[] _array = [];
    private int _used;

    /// <summary>
    /// A shorter length for the first array, in bytes. Use it if there may be many allocators that each give a few
    /// long-lived pieces: each of them keeps a whole array.
    /// </summary>
    public int FirstBytes { get; init; } = int.MaxValue;

    /// <summary>Allocates a piece. It is not cleared, so the caller must fill all of it.</summary>
    public Memory<byte> Take(int length)
    {
        if (length > arrayBytes / 4)
            return GC.AllocateUninitializedArray<byte>(length);
        if (_array.Length - _used < length)
            (_array, _used) = (AllocateNext(length), 0);
        _used += length;
        return _array.AsMemory(_used - length, length);
    }

    private byte[] AllocateNext(int length)
    {
        try
        {
            int least = Math.Max(length, Math.Min(FirstBytes, arrayBytes));
            return LargeArrays.Allocate(Math.Max(least, Math.Min(2 * _array.Length, mostArrayBytes)));
        }
        catch (OutOfMemoryException)
        {
            // A nearly full heap may still have room for small writes, such as those that keep sessions and locks.
            return new byte[Math.Max(length, ForMoments)];
        }
    }
}
