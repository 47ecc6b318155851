using System.Globalization;
using System.Text;

namespace Coordination.Tree.Quotas;

/// <summary>
/// The data of the znodes <c>zookeeper_limits</c> and <c>zookeeper_stats</c> as text (<c>StatsTrack.java</c>).
/// </summary>
/// <remarks>
/// It has the form <c>count=4,bytes=5</c>, and with hard limits
/// <c>count=4,bytes=5=;byteHardLimit=9;countHardLimit=10</c>. Because of the extra <c>=</c>, servers before 3.7 ignore
/// the hard limits, which they do not know.
/// </remarks>
internal struct QuotaFigures()
{
    /// <summary>The value of a missing number: no limit.</summary>
    public const long None = -1;

    private const string CountKey = "count";
    private const string BytesKey = "bytes";
    private const string HardCountKey = "countHardLimit";
    private const string HardBytesKey = "byteHardLimit";

    // Each write below a quota reads the figures, so the usual ones need no object.
    private long? _hardCount;
    private long? _hardBytes;
    private Dictionary<string, long>? _unknown;

    public long Count { get; set; } = None;

    public long Bytes { get; set; } = None;

    public readonly long HardCount => _hardCount ?? None;

    public readonly long HardBytes => _hardBytes ?? None;

    public static bool TryParse(ReadOnlySpan<byte> data, out QuotaFigures figures)
    {
        figures = new QuotaFigures();
        foreach (Range pair in data.SplitAny(",;"u8))
        {
            if (!data[pair].IsEmpty && !figures.TryAdd(data[pair]))
                return false;
        }

        return true;
    }

    public readonly byte[] ToBytes() => Encoding.UTF8.GetBytes(
        string.Create(CultureInfo.InvariantCulture, $"{CountKey}={Count},{BytesKey}={Bytes}{WriteOthers()}"));

    private bool TryAdd(ReadOnlySpan<byte> pair)
    {
        int equals = pair.IndexOf((byte)'=');
        if (equals < 0 || !TryParseFigure(pair[(equals + 1)..], out long value))
            return false;

        ReadOnlySpan<byte> key = pair[..equals];
        if (Ascii.Equals(key, CountKey))
            Count = value;
        else if (Ascii.Equals(key, BytesKey))
            Bytes = value;
        else if (Ascii.Equals(key, HardCountKey))
            _hardCount = value;
        else if (Ascii.Equals(key, HardBytesKey))
            _hardBytes = value;
        else
            (_unknown ??= [])[Encoding.UTF8.GetString(key)] = value;
        return true;
    }

    private static bool TryParseFigure(ReadOnlySpan<byte> text, out long value)
    {
        if (text.IndexOf((byte)'=') is >= 0 and var end)
            text = text[..end];
        return long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out value);
    }

    private readonly string WriteOthers()
    {
        if (_hardCount is null && _hardBytes is null && _unknown is null)
            return "";

        var others = new SortedDictionary<string, long>(_unknown ?? [], StringComparer.Ordinal);
        if (_hardCount is { } count)
            others[HardCountKey] = count;
        if (_hardBytes is { } bytes)
            others[HardBytesKey] = bytes;
        var text = new StringBuilder("=");
        foreach ((string key, long value) in others)
            text.Append(CultureInfo.InvariantCulture, $";{key}={value}");
        return text.ToString();
    }
}
