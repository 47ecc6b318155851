namespace Coordination.Transports.Raft.Storage;

/// <summary>Stored bytes that are open for reading. Every failure is a <see cref="StorageException"/>.</summary>
internal interface IReadableFile : IDisposable
{
    long Length { get; }

    /// <summary>Reads until the span is full or the file ends. Returns the number of bytes read.</summary>
    int Read(long offset, Span<byte> into);

    /// <summary>Returns the end of a sentence that tells where the bytes are damaged, and how.</summary>
    string Describe(long offset, string fault) => $"at offset {offset}: {fault}";
}
