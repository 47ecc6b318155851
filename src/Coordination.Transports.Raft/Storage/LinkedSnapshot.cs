namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Reads a snapshot and its base as one file without a link: the header, the changes, and the tree of the base. So it
/// is loaded, checked and sent like any other. If the two files do not fit together, it is empty.
/// </summary>
internal sealed class LinkedSnapshot : IReadableFile
{
    private readonly IStorageFile _own;
    private readonly IStorageFile? _base;
    private readonly string _baseLocation;
    private readonly byte[] _header;
    private readonly string? _fault;

    // What is added to an offset in the whole, to get that in one of the files.
    private readonly long _ownShift;
    private readonly long _baseShift;
    private readonly long _changesEnd;

    private LinkedSnapshot(
        IStorageFile own, SnapshotHeader header, int headerBytes, BaseLink link, IStorageFile? found, string location)
    {
        (_own, _base, _baseLocation) = (own, found, location);
        _header = (header with { Link = null }).ToBytes();
        _changesEnd = _header.Length + link.ChangesBytes;
        _ownShift = headerBytes - _header.Length;
        if (own.Length != headerBytes + link.ChangesBytes)
            _fault = $"it has {own.Length} bytes, not {headerBytes + link.ChangesBytes}.";
        else if (found is null)
            _fault = $"its base {location} is missing.";
        else if (!SnapshotHeader.TryRead(found, out SnapshotHeader? start, out int startBytes))
            _fault = $"at offset 0 of its base {location}: the header is invalid.";
        else if ((start.Position, start.Cluster, start.Link) != (link.Base.Position, header.Cluster, null))
            _fault = $"its base {location} has the tree of another entry or cluster.";
        else if (found.Length == startBytes)
            _fault = $"its base {location} has only a header.";
        else
            (Base, _baseShift, Length) = (start, startBytes - _changesEnd, _changesEnd + found.Length - startBytes);
    }

    /// <summary>The header of the base; null if the files do not fit together.</summary>
    public SnapshotHeader? Base { get; }

    public long Length { get; }

    /// <summary>Takes a file over, and returns its whole snapshot. Without a link, that is the file itself.</summary>
    /// <exception cref="StorageException">A file cannot be read, or a later version wrote it.</exception>
    public static IReadableFile Of(IStorageFile file, IStorage storage)
    {
        IStorageFile? found = null;
        try
        {
            if (!SnapshotHeader.TryRead(file, out SnapshotHeader? header, out int length)
                || header.Link is not { } link)
                return file;
            found = storage.Open(link.Base.Path);
            return new LinkedSnapshot(file, header, length, link, found, storage.Locate(link.Base.Path));
        }
        catch
        {
            found?.Dispose();
            file.Dispose();
            throw;
        }
    }

    public int Read(long offset, Span<byte> into)
    {
        int total = 0;
        for (int read; total < into.Length && (read = ReadPart(offset + total, into[total..])) > 0;)
            total += read;
        return total;
    }

    public string Describe(long offset, string fault) => _fault ?? (offset <= _changesEnd
        ? $"at offset {offset + _ownShift}: {fault}"
        : $"at offset {offset + _baseShift} of its base {_baseLocation}: {fault}");

    public void Dispose()
    {
        _own.Dispose();
        _base?.Dispose();
    }

    private int ReadPart(long offset, Span<byte> into)
    {
        if (_base is null || offset >= Length)
            return 0;
        if (offset >= _changesEnd)
            return _base.Read(offset + _baseShift, into);
        if (offset >= _header.Length)
            return _own.Read(offset + _ownShift, into[..(int)Math.Min(into.Length, _changesEnd - offset)]);
        int length = Math.Min(into.Length, _header.Length - (int)offset);
        _header.AsSpan((int)offset, length).CopyTo(into);
        return length;
    }
}
