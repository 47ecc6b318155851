using Coordination.Raft;

namespace Coordination.Transports.Raft.Storage;

/// <summary>Names a base: the file of a whole snapshot that later snapshots build on.</summary>
/// <param name="Position">The last entry that its tree contains. So equal names stand for equal trees.</param>
/// <param name="Copy">0 or 1. Two snapshots in a row never use the same file.</param>
internal readonly record struct BaseName(LogPosition Position, byte Copy)
{
    public const string Extension = ".base";

    /// <summary>The name within the directory of the replica.</summary>
    public string Path => $"{SnapshotFiles.Directory}/{PositionName.Of(Position)}-{Copy}{Extension}";

    public BaseName OtherCopy => this with { Copy = (byte)(Copy ^ 1) };

    /// <summary>Parses the name of a file, without its directory. Returns null if it is not that of a base.</summary>
    public static BaseName? Parse(string file) =>
        file.EndsWith(Extension, StringComparison.Ordinal)
        && file[..^Extension.Length] is [.. var text, '-', ('0' or '1') and var copy]
        && PositionName.Parse(text) is { } position
            ? new BaseName(position, (byte)(copy - '0'))
            : null;
}
