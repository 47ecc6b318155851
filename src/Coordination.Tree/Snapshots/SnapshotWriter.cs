using System.Buffers;
using System.Buffers.Binary;
using Coordination.Internal;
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
    private readonly int?[] _aclNumbers; // By the ids of the ACLs that were written.

    private int _aclsWritten;
    private int _sessionsWritten;
    private bool _isEnded;

    /// <summary>Creates a writer for an image.</summary>
    public SnapshotWriter(TreeImage image)
    {
        ArgumentNullException.ThrowIfNull(image);
        _image = image;
        _walk = new ImageWalk(image);
        _check = new ImageCheck(image);
        _aclNumbers = new int?[image.Acls.Length];
        WriteHeader();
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

        int length = Math.Min(_records.Length, SnapshotFormat.PayloadBytes);
        if (length == 0)
            return false;

        ReadOnlySpan<byte> payload = _records.Take(length);
        Span<byte> chunk = sink.GetSpan(SnapshotFormat.ChunkHeaderBytes + length);
        BinaryPrimitives.WriteInt32LittleEndian(chunk, length);
        BinaryPrimitives.WriteUInt32LittleEndian(chunk[4..], SnapshotFormat.Crc32C(payload));
        payload.CopyTo(chunk[SnapshotFormat.ChunkHeaderBytes..]);
        sink.Advance(SnapshotFormat.ChunkHeaderBytes + length);
        return true;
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

    private void WriteHeader()
    {
        _records.UInt64(SnapshotFormat.Magic);
        _records.Number(SnapshotFormat.Version);
        _records.Int64(_image.Zxid.Value);
        _records.Int64(_image.TimeMs);
        _records.Flag(_image.Settings.EnforceQuota);
        _records.UInt64(_image.Settings.PathSeed);
        _records.Number(_image.Settings.KeptAnswers);
        _records.Int64(_image.Settings.KeptAnswerBytes);
        _records.Int64(_image.SessionsOpened);
        _records.Number(_image.Sessions.Length);
        _records.Number(_image.ZnodeCount);
    }

    private void WriteZnode(Znode znode, int depth)
    {
        _check.Add(znode, depth);

        // This depends on the state of the znode, not on its extension, so that all replicas write the same.
        ref readonly ZnodeHeader header = ref znode.Fields;
        bool isPlain = znode.Extension is not { } more
            || (more is { Kind: ZnodeKind.Persistent, Creates: 0, Aversion: 0 } && more.Pzxid == header.Czxid);
        _records.Byte(SnapshotFormat.ZnodeRecord);
        _records.Number(depth);
        if (header.HasAsciiName)
            _records.Bytes(znode.Name);
        else
            _records.Text(znode.NameText);
        _records.Flag(header.HasNoData);
        _records.Bytes(znode.DataSpan);
        _records.Int64(header.Czxid);
        _records.Int64(header.Mzxid);
        _records.Int64(header.CtimeMs);
        _records.Int64(header.MtimeMs);
        _records.Number(header.Version);
        WriteAcl(header.AclId);
        _records.Flag(!isPlain);
        if (isPlain)
            return;

        _records.Int64(znode.Pzxid);
        _records.Number(znode.Creates);
        _records.Number(znode.Aversion);
        _records.Byte((byte)znode.Kind);
        bool isLost = znode.Kind == ZnodeKind.Ephemeral && PlantedBugs.IsOn(PlantedBugs.SnapshotLosesOwners);
        _records.Int64(isLost ? 0 : znode.Owner);
    }

    private void WriteAcl(int id)
    {
        if (_aclNumbers[id] is { } number)
            _records.Number(number);
        else
            WriteNewAcl(id);
    }

    private void WriteNewAcl(int id)
    {
        IReadOnlyList<Acl> acl = _image.Acls[id];
        _records.Number(_aclsWritten);
        _aclNumbers[id] = _aclsWritten++;
        _records.Number(acl.Count);
        foreach (Acl entry in acl)
        {
            _records.Number((int)entry.Permissions);
            _records.Text(entry.Id.Scheme);
            _records.Text(entry.Id.Id);
        }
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
