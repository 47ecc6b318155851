using System.Globalization;

namespace Coordination.Recipes.Queues;

/// <summary>
/// The name of an item's znode: <c>item.PRIORITY.NUMBER.DUE</c>. The names alone decide which item comes next, so no
/// client has to read the items to choose one. While a client has the item in hand, <c>held.NUMBER</c> stands beside
/// it.
/// </summary>
/// <param name="Priority">The priority; smaller numbers come first.</param>
/// <param name="Number">The place among items of one priority; unique in the queue for ever.</param>
/// <param name="DueMs">When the item may be taken, in milliseconds since the Unix epoch; 0 for at once.</param>
internal readonly record struct ItemName(int Priority, long Number, long DueMs)
{
    private const string Waiting = "item";
    private const string PutAside = "dead";
    private const string InHand = "held";

    /// <summary>The digits of <see cref="long.MaxValue"/>.</summary>
    private const int MostDigits = 19;

    /// <summary>The last millisecond that a date can have. Only a person can have written a later one.</summary>
    private const long LastDueMs = 253_402_300_799_999;

    /// <summary>Whether this item is taken first if both may be.</summary>
    public bool IsBefore(ItemName other) =>
        (Priority, Number).CompareTo((other.Priority, other.Number)) < 0;

    public string Item => Text(Waiting);

    /// <summary>The name of the znode that shows that a client has the item in hand.</summary>
    public string Held => string.Create(CultureInfo.InvariantCulture, $"{InHand}.{Number}");

    /// <summary>The item's name after it was put aside.</summary>
    public string Dead => Text(PutAside);

    public static bool TryParseItem(string text, out ItemName name) => TryParse(Waiting, text, out name);

    public static bool TryParseDead(string text, out ItemName name) => TryParse(PutAside, text, out name);

    /// <summary>Reads the number of an item that a client has in hand.</summary>
    public static bool TryParseHeld(string text, out long number)
    {
        number = 0;
        int at = InHand.Length;
        return text.StartsWith(InHand, StringComparison.Ordinal) && TryReadNumber(text, ref at, out number)
            && at == text.Length;
    }

    /// <summary>Returns the <see cref="DueMs"/> of an item that is delayed from now on.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The delay is negative, or too long for the calendar.</exception>
    public static long DueMsAfter(TimeProvider clock, TimeSpan delay, string parameter)
    {
        DateTimeOffset now = clock.GetUtcNow();
        if (delay >= TimeSpan.Zero && delay <= DateTimeOffset.MaxValue - now)
            return (now + delay).ToUnixTimeMilliseconds();
        throw new ArgumentOutOfRangeException(
            parameter, $"Delay is {delay}; it must be at least 0 and end before the year 10000.");
    }

    private string Text(string kind) =>
        string.Create(CultureInfo.InvariantCulture, $"{kind}.{Priority}.{Number}.{DueMs}");

    private static bool TryParse(string kind, string text, out ItemName name)
    {
        name = default;
        int at = kind.Length;
        if (!text.StartsWith(kind, StringComparison.Ordinal)
            || !TryReadNumber(text, ref at, out long priority) || priority is < int.MinValue or > int.MaxValue
            || !TryReadNumber(text, ref at, out long number) || number < 0
            || !TryReadNumber(text, ref at, out long dueMs) || dueMs is < 0 or > LastDueMs)
            return false;
        name = new ItemName((int)priority, number, dueMs);
        return at == text.Length;
    }

    // Reads a dot and a number. It allocates nothing, as it runs for every name of a listing.
    private static bool TryReadNumber(string text, ref int at, out long number)
    {
        number = 0;
        ReadOnlySpan<char> rest = text.AsSpan(at);
        if (rest is ['.', '0', ..])
        {
            at += 2; // A person may have written 007. That is the name of another znode, and fails after the 0.
            return true;
        }

        bool isNegative = rest is ['.', '-', >= '1' and <= '9', ..];
        if (!isNegative && rest is not ['.', >= '1' and <= '9', ..])
            return false;
        int first = isNegative ? 2 : 1;
        int end = first;
        ulong size = 0;
        for (; end < rest.Length && char.IsAsciiDigit(rest[end]); end++)
            size = unchecked((size * 10) + (uint)(rest[end] - '0'));
        at += end;
        number = unchecked(isNegative ? -(long)size : (long)size);
        return end - first <= MostDigits && size <= long.MaxValue;
    }
}
