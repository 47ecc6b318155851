using System.Globalization;
using System.Text;
using Coordination.Tree.Quotas;

namespace Coordination.Tests.Tree.Quotas;

/// <summary>Figures are replicated state, so every version must treat even the oddest text in the same way.</summary>
public sealed class QuotaFiguresTests
{
    // In Latin-1, so that some bytes are no UTF-8.
    private static readonly string[][] PartsOfPair =
    [
        ["count", "bytes", "countHardLimit", "byteHardLimit", "c", "Count", " count", "", "\u00e2\u0082", "\u00ff"],
        ["=", "=", "=", "=", "=", "=", "=", "==", ""],
        ["0", "-1", "7", "+7", "007", "-0", "7\0", "7=x", "9223372036854775807", "9223372036854775808", " 7", ""],
        [",", ",", ";", "=;", ",,", "\n", "\u00c3,", ""],
    ];

    [Fact]
    public void Figures_are_read_and_written_as_a_map_of_their_pairs() => Cases.ForAll(100, (int seed) =>
    {
        var random = new Random(seed);
        for (int i = 0; i < 200; i++)
        {
            byte[] data = Encoding.Latin1.GetBytes(string.Concat(
                from pair in Enumerable.Range(0, random.Next(5))
                from part in PartsOfPair
                select part[random.Next(part.Length)]));

            bool isRead = QuotaFigures.TryParse(data, out QuotaFigures figures);

            Assert.Equal(Rewrite(data), isRead ? Encoding.UTF8.GetString(figures.ToBytes()) : null);
        }
    });

    private static string? Rewrite(byte[] data)
    {
        var map = new SortedDictionary<string, long>(StringComparer.Ordinal) { ["count"] = -1, ["bytes"] = -1 };
        foreach (string pair in Encoding.UTF8.GetString(data).Split([',', ';'], StringSplitOptions.RemoveEmptyEntries))
        {
            if (pair.Split('=') is not [var key, var text, ..]
                || !long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long value))
                return null;
            map[key] = value;
        }

        string others = string.Concat(map.Keys.Except(["count", "bytes"]).Select(key => $";{key}={map[key]}"));
        return $"count={map["count"]},bytes={map["bytes"]}{(others.Length > 0 ? "=" : "")}{others}";
    }
}
