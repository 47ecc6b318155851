using System.Security;
using System.Text.Json;

namespace Coordination.Recipes.ConfigSubscriptions;

/// <summary>
/// The file that keeps the last good documents, for a start without the ensemble. A single document is kept as it is.
/// Several documents, or a subtree, are kept as one JSON object of paths and data in Base64.
/// </summary>
internal sealed class LastGoodFile(string file, IReadOnlyList<ZPath> paths, bool isSubtree)
{
    // The pattern has a question mark for each character of Path.GetRandomFileName.
    private const string NewExtension = ".next";
    private const string NewPattern = ".????????.???" + NewExtension;

    // A write takes seconds. If a new file is older than this, a process was killed before it had written the file.
    private static readonly TimeSpan LongestWrite = TimeSpan.FromHours(1);

    // A file of several documents begins with the path of the first.
    private static ReadOnlySpan<byte> FirstOfSeveral => "{\"/"u8;

    private ZPath? Only => paths.Count == 1 && !isSubtree ? paths[0] : (ZPath?)null;

    /// <summary>
    /// Reads the documents; null if there is no file, or it has none of them. An earlier version of the application may
    /// have written the file, with other paths or another order.
    /// </summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public IReadOnlyList<ConfigDocument>? Read()
    {
        byte[] content;
        try
        {
            content = File.ReadAllBytes(file);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }

        if (Only is { } path)
        {
            // A file of several other documents cannot be told from a document such as {"/api":"backend1"}.
            byte[]? own = content.AsSpan().StartsWith(FirstOfSeveral)
                ? ReadSeveral(content)?.GetValueOrDefault(path.Value) : null;
            return [new ConfigDocument(path, own ?? content, default)];
        }

        if (ReadSeveral(content) is not { } kept)
            return null;
        IEnumerable<string> wanted = isSubtree
            ? kept.Keys.Where(key => paths.Any(root => ((ZPath)key).IsAtOrBelow(root))).Order(StringComparer.Ordinal)
            : paths.Select(static known => known.Value).Where(kept.ContainsKey);
        ConfigDocument[] documents = [.. wanted.Select(key => new ConfigDocument(key, kept[key], default))];
        return documents.Length > 0 || kept.Count == 0 ? documents : null;
    }

    /// <summary>Reads the documents; null if there is no file, or it cannot be read.</summary>
    public IReadOnlyList<ConfigDocument>? TryRead()
    {
        try
        {
            return Read();
        }
        catch (Exception broken) when (broken is IOException or UnauthorizedAccessException or ArgumentException
            or NotSupportedException or SecurityException)
        {
            return null;
        }
    }

    /// <summary>Replaces the file. A reader of the file sees either the old documents or the new ones,
    /// complete.</summary>
    public void Write(IReadOnlyList<ConfigDocument> documents)
    {
        string? folder = Path.GetDirectoryName(Path.GetFullPath(file));
        if (folder is not null)
            Directory.CreateDirectory(folder);
        // Several processes of one machine can keep the same file, and write it at the same time.
        string next = $"{file}.{Path.GetRandomFileName()}{NewExtension}";
        try
        {
            WriteNew(next, documents);
            File.Move(next, file, overwrite: true);
        }
        catch
        {
            File.Delete(next);
            throw;
        }

        if (folder is not null)
            DeleteUnfinished(folder);
    }

    /// <summary>
    /// Deletes the new files of killed processes. Other processes may be writing theirs, so only old files are deleted.
    /// Both times come from the file system, which may have another clock than this process.
    /// </summary>
    private void DeleteUnfinished(string folder)
    {
        var all = new EnumerationOptions { AttributesToSkip = 0, MatchType = MatchType.Simple };
        try
        {
            DateTime oldest = File.GetLastWriteTimeUtc(file) - LongestWrite;
            foreach (string unfinished in Directory.GetFiles(folder, Path.GetFileName(file) + NewPattern, all))
            {
                if (File.GetLastWriteTimeUtc(unfinished) < oldest)
                    File.Delete(unfinished);
            }
        }
        catch (Exception denied) when (denied is IOException or UnauthorizedAccessException)
        {
            // The documents are kept all the same. The next write tries again.
        }
    }

    // Null if the file has another form.
    private static Dictionary<string, byte[]>? ReadSeveral(byte[] content)
    {
        try
        {
            return JsonSerializer.Deserialize(content, LastGoodJson.Default.DictionaryStringByteArray);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private void WriteNew(string path, IReadOnlyList<ConfigDocument> documents)
    {
        // On Linux, a flush to the disk does not report its failure. A write that waits for the disk does.
        var options = new FileStreamOptions
        {
            Mode = FileMode.Create,
            Access = FileAccess.Write,
            BufferSize = 64 << 10,
            Options = FileOptions.WriteThrough,
        };
        if (!OperatingSystem.IsWindows() && new FileInfo(file) is { Exists: true } replaced)
            options.UnixCreateMode = replaced.UnixFileMode | UnixFileMode.UserRead; // An operator may have set it.
        using var stream = new FileStream(path, options);
        if (!OperatingSystem.IsWindows() && options.UnixCreateMode is { } mode
            && (mode & ~File.GetUnixFileMode(stream.SafeFileHandle)) != 0)
            File.SetUnixFileMode(stream.SafeFileHandle, mode); // The umask has taken rights away.
        if (Only is null)
        {
            JsonSerializer.Serialize(
                stream,
                documents.ToDictionary(static one => one.Path.Value, static one => one.Content.ToArray()),
                LastGoodJson.Default.DictionaryStringByteArray);
        }
        else if (documents.Count > 0)
        {
            stream.Write(documents[0].Content.Span);
        }

        stream.Flush(flushToDisk: true);
    }
}
