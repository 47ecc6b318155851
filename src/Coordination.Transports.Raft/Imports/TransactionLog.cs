using System.Buffers.Binary;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Imports;

/// <summary>
/// Reads a transaction log of ZooKeeper (<c>FileTxnLog.java</c>): a header, the transactions, and zeros up to the end
/// of the file. Each transaction has its checksum and its length before it, and a <c>B</c> after it.
/// </summary>
internal sealed class TransactionLog : IDisposable
{
    private const int Magic = 0x5a4b4c47; // "ZKLG"
    private const int Version = 2;
    private const int FileHeaderBytes = 16;
    private const int ChecksumAndLengthBytes = sizeof(long) + sizeof(int);
    private const int MostBytes = 256 << 20;
    private const int PieceBytes = 64 << 10;
    private const byte End = (byte)'B';

    private readonly JuteInput _input;

    private TransactionLog(JuteInput input) => _input = input;

    /// <summary>The offset of the transaction that was read last, or of the incomplete one at the end.</summary>
    public long Offset { get; private set; } = FileHeaderBytes;

    /// <summary>Whether the log ends in an incomplete transaction.</summary>
    public bool IsTorn { get; private set; }

    /// <summary>
    /// Whether the file ends without zeros. ZooKeeper keeps zeros behind the last transaction, unless that was a large
    /// one or the log was truncated for a new leader.
    /// </summary>
    public bool IsCutOff { get; private set; }

    /// <summary>Opens a log. Returns null if its header is incomplete.</summary>
    public static TransactionLog? Open(string path)
    {
        var input = new JuteInput(File.OpenRead(path), path);
        if (!input.TryTake(FileHeaderBytes, out ReadOnlySpan<byte> header))
        {
            input.Dispose();
            return null;
        }

        if (BinaryPrimitives.ReadInt32BigEndian(header) == Magic
            && BinaryPrimitives.ReadInt32BigEndian(header[sizeof(int)..]) == Version)
            return new TransactionLog(input);
        input.Dispose();
        throw input.Damaged("differs from a transaction log of version 2 before the byte");
    }

    /// <summary>Reads the next transaction. It is valid until the next call. Returns false at the end.</summary>
    /// <exception cref="StorageException">The log is damaged. ZooKeeper would not start from it either.</exception>
    public bool TryRead(out ReadOnlySpan<byte> transaction)
    {
        transaction = default;
        Offset = _input.Position;
        IsCutOff = !_input.TryTake(ChecksumAndLengthBytes, out ReadOnlySpan<byte> prefix);
        if (IsCutOff)
            return false;
        long checksum = BinaryPrimitives.ReadInt64BigEndian(prefix);
        int length = BinaryPrimitives.ReadInt32BigEndian(prefix[sizeof(long)..]);
        if (length == 0)
            return false;
        if (length is < 0 or > MostBytes)
            throw Damaged($"has the invalid length {length}");

        // The end mark is read in the same call, because another call would reuse the buffer.
        IsCutOff = !_input.TryTake(length + 1, out ReadOnlySpan<byte> bytes);
        IsTorn = IsCutOff || bytes[^1] != End;
        if (IsTorn)
            return false;
        transaction = bytes[..^1];
        return Adler32.Of(transaction) == checksum ? true : throw Damaged("does not match its checksum");
    }

    /// <summary>
    /// Returns the offset of a valid transaction behind the end; null if there is none. ZooKeeper takes a block of
    /// zeros or a wrong length for the end, and does not look further.
    /// </summary>
    public long? FindBehindEnd()
    {
        using FileStream file = File.OpenRead(_input.Path);
        byte[] rest = new byte[FindLastEnd(file) - Offset];
        file.Position = Offset;
        file.ReadExactly(rest);
        for (int at = 1; at < rest.Length - ChecksumAndLengthBytes; at++)
        {
            if (BeginsWithTransaction(rest.AsSpan(at)))
                return Offset + at;
        }

        return null;
    }

    /// <summary>Creates the exception for a fault in the transaction that was read last.</summary>
    public StorageException Damaged(string what) =>
        new(StorageFault.Damaged, $"{_input.Path} is damaged: the transaction at offset {Offset} {what}.");

    public void Dispose() => _input.Dispose();

    /// <summary>The offset after the last end mark behind <see cref="Offset"/>, or else that offset.</summary>
    /// <remarks>Usually only padding follows, up to 64 MiB of it. So it is read in pieces.</remarks>
    private long FindLastEnd(FileStream file)
    {
        byte[] piece = new byte[PieceBytes];
        long end = Offset;
        file.Position = Offset;
        for (int read; file.Position - Offset < MostBytes && (read = file.Read(piece)) > 0;)
        {
            if (piece.AsSpan(0, read).LastIndexOf(End) is >= 0 and var at)
                end = file.Position - read + at + 1;
        }

        return end;
    }

    private static bool BeginsWithTransaction(ReadOnlySpan<byte> bytes)
    {
        long checksum = BinaryPrimitives.ReadInt64BigEndian(bytes);
        int length = BinaryPrimitives.ReadInt32BigEndian(bytes[sizeof(long)..]);
        ReadOnlySpan<byte> rest = bytes[ChecksumAndLengthBytes..];
        return checksum is > 0 and <= uint.MaxValue && length > 0 && length < rest.Length && rest[length] == End
            && Adler32.Of(rest[..length]) == checksum;
    }
}
