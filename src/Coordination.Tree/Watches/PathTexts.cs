using System.Numerics;
using System.Runtime.InteropServices;

namespace Coordination.Tree.Watches;

/// <summary>The texts of the paths in a <see cref="ChangeLog"/>, one after the other in a ring of characters.</summary>
/// <remarks>
/// The log keeps up to 100,000 paths for a while. As an object of its own, each would survive several garbage
/// collections. That costs far more than the copy of its characters here.
/// </remarks>
internal sealed class PathTexts
{
    /// <summary>The most characters of all paths: the greatest power of two that an array can have.</summary>
    public const int MostCharacters = 1 << 30;

    private char[] _ring = new char[256]; // Its length is a power of two.

    // The positions of the oldest character and behind the newest. They may overflow.
    private uint _start;
    private uint _end;

    /// <summary>Adds a path behind all others. Returns its position.</summary>
    public uint Add(ReadOnlySpan<char> path)
    {
        uint position = _end;
        long needed = (long)(position - _start) + path.Length;
        if (needed > _ring.Length)
            Grow(checked((int)BitOperations.RoundUpToPowerOf2((ulong)needed)));
        Write(_ring, position, path);
        _end += (uint)path.Length;
        return position;
    }

    /// <summary>Removes the oldest path.</summary>
    public void DropOldest(int length) => _start += (uint)length;

    /// <summary>Returns the path at a position.</summary>
    public ZPath Read(uint position, int length)
    {
        ReadOnlySpan<char> first = FirstPart(_ring, position, length);
        return ZPath.Trusted(string.Concat(first, _ring.AsSpan(0, length - first.Length)));
    }

    // The rest of a text is at the beginning of the ring.
    private static Span<char> FirstPart(char[] ring, uint position, int length)
    {
        int place = (int)(position & (uint)(ring.Length - 1));
        return ring.AsSpan(place, Math.Min(length, ring.Length - place));
    }

    private static void Write(char[] ring, uint position, ReadOnlySpan<char> text)
    {
        Span<char> first = FirstPart(ring, position, text.Length);
        Prefetch.Line(ref MemoryMarshal.GetReference(first), ChangeLog.LinesAhead);
        text[..first.Length].CopyTo(first);
        if (first.Length < text.Length)
            text[first.Length..].CopyTo(ring);
    }

    private void Grow(int capacity)
    {
        int length = (int)(_end - _start);
        char[] larger = new char[capacity];
        ReadOnlySpan<char> first = FirstPart(_ring, _start, length);
        Write(larger, _start, first);
        Write(larger, _start + (uint)first.Length, _ring.AsSpan(0, length - first.Length));
        _ring = larger;
    }
}
