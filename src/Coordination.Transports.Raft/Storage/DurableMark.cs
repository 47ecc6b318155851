using System.Buffers.Binary;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Records the last durable batch, because the log itself cannot prove that its last batch is durable. The mark is
/// written after every sync, but is not synced itself. It alternates between two places, so that one of them is always
/// valid. It may lag behind, but never names a batch that is not durable.
/// </summary>
internal sealed class DurableMark : IDisposable
{
    public const string Name = "mark";
    public const int FileBytes = 2 * SlotBytes;
    private const int SlotBytes = 4096;

    // magic u64 | batch i64 | end of the batch i64 | crc32c u32. A later format must also begin with "CoordMK", and
    // have the checksum of its first 24 bytes behind them. Otherwise this version takes it for no mark.
    private const int UsedBytes = 28;

    private readonly IStorageFile _file;
    private readonly byte[] _slot = new byte[UsedBytes];

    // Its last byte is the version of the format.
    private static ReadOnlySpan<byte> Magic => "CoordMK1"u8;

    private DurableMark(IStorage storage, IStorageFile file)
    {
        _file = file;
        Batch = Math.Max(Read(storage, 0), Read(storage, 1));
    }

    /// <summary>The last batch that was durable when the file was opened; 0 if it is not known.</summary>
    public long Batch { get; }

    private static string HowToAccept => $"create this file with {FileBytes} zero bytes, and try again.";

    /// <summary>Makes the file durable. A directory has it before it joins a cluster, and from then on.</summary>
    public static void Create(IStorage storage)
    {
        using IStorageFile file = storage.Create(Name);
        file.Write(0, new byte[FileBytes]);
        file.Sync();
        storage.SyncDirectory("");
    }

    /// <exception cref="StorageException">The file is missing, short, or of a later version.</exception>
    public static DurableMark Open(IStorage storage)
    {
        IStorageFile? file = storage.Open(Name);
        try
        {
            if (file is { Length: >= FileBytes })
                return new DurableMark(storage, file);
            throw Missing(storage,
                "If there is no better copy of a member of a cluster, replace that member. Never create the file for "
                + "it: it may have forgotten a vote or a write that the others rely on. Only a replica without a "
                + $"cluster can accept the loss: {HowToAccept}");
        }
        catch
        {
            file?.Dispose();
            throw;
        }
    }

    /// <summary>Reads <see cref="Batch"/> from a directory that is only salvaged, and never starts again.</summary>
    /// <exception cref="StorageException">The file is missing, short, or of a later version.</exception>
    public static long ReadForSalvage(IStorage storage)
    {
        using IStorageFile? file = storage.Open(Name);
        if (file is not { Length: >= FileBytes })
            throw Missing(storage, $"If there is no better copy, accept the loss: {HowToAccept}");
        return new DurableMark(storage, file).Batch;
    }

    /// <summary>Records that a batch is durable, and its end in the segment.</summary>
    public void Write(long batch, long end)
    {
        Magic.CopyTo(_slot);
        BinaryPrimitives.WriteInt64LittleEndian(_slot.AsSpan(8), batch);
        BinaryPrimitives.WriteInt64LittleEndian(_slot.AsSpan(16), end);
        BinaryPrimitives.WriteUInt32LittleEndian(_slot.AsSpan(24), Checksum.Of(_slot.AsSpan(0, 24)));
        _file.Write((batch & 1) * SlotBytes, _slot);
    }

    public void Dispose() => _file.Dispose();

    // Without the mark, a log that was copied in part looks like one whose last batch was torn by a crash.
    private static StorageException Missing(IStorage storage, string advice) => new(StorageFault.Damaged,
        $"{storage.Locate(Name)} is missing or too short, so the directory may have been copied in part, and its log "
        + $"may lack answered writes. Copy the whole directory again. {advice}");

    private long Read(IStorage storage, int slot)
    {
        if (_file.Read(slot * SlotBytes, _slot) != UsedBytes
            || BinaryPrimitives.ReadUInt32LittleEndian(_slot.AsSpan(24)) != Checksum.Of(_slot.AsSpan(0, 24)))
            return 0;
        if (_slot.AsSpan().StartsWith(Magic))
            return BinaryPrimitives.ReadInt64LittleEndian(_slot.AsSpan(8));
        if (!_slot.AsSpan().StartsWith(Magic[..^1]))
            return 0;
        throw new StorageException(StorageFault.TooNew,
            $"{storage.Locate(Name)} was written by a later version: offset {slot * SlotBytes} has an unknown format.");
    }
}
