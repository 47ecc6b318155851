using System.Globalization;

namespace Coordination.Crush;

/// <summary>
/// A relative amount of data that an item should hold, from 0 to 65535.99998, in unsigned 16.16 fixed point. By custom
/// 1.0 is one tebibyte.
/// </summary>
/// <param name="Fixed">The weight times 65536.</param>
/// <remarks>
/// Ceph's straw2 takes weights from 32768 on for negative numbers and always chooses their items. This library does the
/// same, so that placements agree.
/// </remarks>
public readonly record struct Weight(uint Fixed) : IComparable<Weight>
{
    /// <summary>The weight 0: the item holds no data.</summary>
    public static readonly Weight Zero;

    /// <summary>The weight 1.0.</summary>
    public static readonly Weight One = new(0x10000);

    /// <summary>The largest weight of a device in a text map: 100. The builder and the editor accept more.</summary>
    public static readonly Weight MaxDevice = new(100 << 16);

    /// <summary>The largest weight of a bucket in a text map: 65535.</summary>
    public static readonly Weight MaxBucket = new(65535u << 16);

    /// <summary>The weight as Ceph prints it. From 32768 on it is negative.</summary>
    public float ToSingle() => (float)(int)Fixed / 65536;

    /// <summary>Converts a number to a weight: the nearest one that is not above it.</summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The number is negative, not a number, or at least 65536.
    /// </exception>
    public static Weight From(float value)
    {
        if (!(value >= 0 && value < 65536))
            throw new ArgumentOutOfRangeException(nameof(value), value, "A weight lies from 0 to below 65536.");
        return new Weight((uint)(value * 65536f));
    }

    /// <summary>Reads a decimal number such as <c>3.638</c>, <c>.25</c> or <c>1e1</c>.</summary>
    public static bool TryParse(ReadOnlySpan<char> text, out Weight weight)
    {
        const NumberStyles style =
            NumberStyles.AllowDecimalPoint | NumberStyles.AllowExponent | NumberStyles.AllowLeadingSign;
        weight = default;
        if (!float.TryParse(text, style, CultureInfo.InvariantCulture, out float value)
            || !(value >= 0 && value < 65536))
            return false;
        weight = From(value);
        return true;
    }

    /// <summary>Converts a number to a weight: the nearest one that is not above it.</summary>
    /// <exception cref="ArgumentOutOfRangeException">
    /// The number is negative, not a number, or at least 65536.
    /// </exception>
    public static implicit operator Weight(double value) => From((float)value);

    /// <inheritdoc/>
    public int CompareTo(Weight other) => Fixed.CompareTo(other.Fixed);

    /// <summary>The weight with five decimals, as Ceph 20 prints it.</summary>
    public override string ToString() => WeightText.Format(Fixed, 5);

    /// <summary>Compares by value.</summary>
    public static bool operator <(Weight left, Weight right) => left.Fixed < right.Fixed;

    /// <summary>Compares by value.</summary>
    public static bool operator >(Weight left, Weight right) => left.Fixed > right.Fixed;

    /// <summary>Compares by value.</summary>
    public static bool operator <=(Weight left, Weight right) => left.Fixed <= right.Fixed;

    /// <summary>Compares by value.</summary>
    public static bool operator >=(Weight left, Weight right) => left.Fixed >= right.Fixed;
}
