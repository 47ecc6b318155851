using System.Globalization;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// The names of segments. Each has the number of the first batch, so that the names sort in the order of writing.
/// </summary>
internal static class SegmentName
{
    public const string Directory = "log";

    public const string Extension = ".log";

    public static string Of(long firstBatch) => $"{Directory}/{firstBatch:x16}{Extension}";

    /// <summary>The first batch of the segment with this name; null if it is another file.</summary>
    public static long? FirstBatch(string file) =>
        file.Length == 16 + Extension.Length
        && file.EndsWith(Extension, StringComparison.Ordinal)
        && long.TryParse(file[..16], NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out long batch)
            ? batch
            : null;
}
