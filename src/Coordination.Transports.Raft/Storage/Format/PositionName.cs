using System.Globalization;
using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>A position of the log as a part of a file's name: the index and the term, both hexadecimal.</summary>
internal static class PositionName
{
    public static string Of(LogPosition position) => $"{position.Index:x16}-{position.Term:x8}";

    /// <summary>Returns null unless <see cref="Of"/> returns this text for a position.</summary>
    public static LogPosition? Parse(string text) =>
        text.Split('-') is [var index, var term]
        && long.TryParse(index, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out long indexValue)
        && long.TryParse(term, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out long termValue)
        && Of(new LogPosition(indexValue, termValue)) == text
            ? new LogPosition(indexValue, termValue)
            : null;
}
