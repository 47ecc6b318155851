using System.Buffers;
using Coordination.Tree.Znodes;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Writes an image as a snapshot, chunk by chunk. It uses only the image, so it can run on another thread than the
/// tree.
/// </summary>
public sealed class SnapshotWriter
{
    /// <summary>The largest size of a chunk in bytes.</summary>
    public const int MaxChunkBytes = SnapshotFormat.ChunkBytes;

    private readonly TreeImage _image;
    private readonly RecordWriter _records = new();
    private readonly ImageWalk _walk;
    private readonly ImageCheck _check;
    private readonly ZnodeWriter _znodes;

    private int _sessionsWritten;
    private bool _isEnded;

    /// <summary>Creates a writer for an image.</summary>
    public SnapshotWriter(TreeImage image)
    {
        ArgumentNullException.ThrowIfNull(image);
        _image = image;
        _walk = new ImageWalk(image);
        _check = new ImageCheck(image);
        _znodes = new ZnodeWriter(image, _records);
        TreeHeader.Write(_records, image, SnapshotFormat.Version);
    }

    /// <summary>Writes the next chunk. Returns false if there is none left.</summary>
    /// <exception cref="InvalidOperationException">
    /// The memory of a znode was damaged. The snapshot is incomplete, and could not have been loaded.
    /// </exception>
    public bool TryWriteChunk(IBufferWriter<byte> sink)
    {
        ArgumentNullException.ThrowIfNull(sink);
        while (_records.Length < SnapshotFormat.PayloadBytes && TryWriteRecord())
        {
        }

        return _records.TryTakeChunk(sink);
    }

    private bool TryWriteRecord()
    {
        if (_sessionsWritten < _image.Sessions.Length)
            SessionCodec.Write(_records, _image.Sessions[_sessionsWritten++]);
        else if (_walk.TryNext(out Znode znode, out int depth))
            WriteZnode(znode, depth);
        else if (!_isEnded)
            WriteFooter();
        else
            return false;
        return true;
    }

    private void WriteZnode(Znode znode, int depth)
    {
        _check.Add(znode, depth);
        _records.Byte(SnapshotFormat.ZnodeRecord);
        _records.Number(depth);
        if (znode.HasAsciiName)
            _records.Bytes(znode.Name);
        else
            _records.Text(znode.NameText);
        _znodes.Write(znode);
    }

    private void WriteFooter()
    {
        if (!_check.IsSound)
        {
            throw new InvalidOperationException(
                "A znode in memory does not match the digest of the tree. The memory is bad, or the application has "
                + "changed data that it had only read. No snapshot was written.");
        }

        _records.Byte(SnapshotFormat.FooterRecord);
        _records.Number(_image.Sessions.Length);
        _records.Number(_image.ZnodeCount);
        _records.UInt64((ulong)(_image.Digest >> 64));
        _records.UInt64((ulong)_image.Digest);
        _records.UInt64(SnapshotFormat.EndMagic);
        _isEnded = true;
    }
}
