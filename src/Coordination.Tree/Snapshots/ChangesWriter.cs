using System.Buffers;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Writes changes, chunk by chunk. With the snapshot of the earlier image behind them, they are a snapshot of the later
/// one.
/// </summary>
internal sealed class ChangesWriter
{
    private readonly TreeChanges _changes;
    private readonly RecordWriter _records = new();
    private readonly ZnodeWriter _znodes;
    private int _sessions;
    private int _removed;
    private int _written;

    public ChangesWriter(TreeChanges changes)
    {
        _changes = changes;
        _znodes = new ZnodeWriter(changes.Image, _records);
        TreeHeader.Write(_records, changes.Image, SnapshotFormat.ChangesVersion);
        _records.Number(changes.Removed.Count);
        _records.Number(changes.Written.Count);
        _records.UInt64((ulong)(changes.Image.Digest >> 64));
        _records.UInt64((ulong)changes.Image.Digest);
    }

    /// <summary>Writes the next chunk. Returns false if there is none left.</summary>
    public bool TryWriteChunk(IBufferWriter<byte> sink)
    {
        while (_records.Length < SnapshotFormat.PayloadBytes && TryWriteRecord())
        {
        }

        return _records.TryTakeChunk(sink);
    }

    private bool TryWriteRecord()
    {
        if (_sessions < _changes.Image.Sessions.Length)
            SessionCodec.Write(_records, _changes.Image.Sessions[_sessions++]);
        else if (_removed < _changes.Removed.Count)
            WriteRemoval(_changes.Removed.Count - ++_removed);
        else if (_written < _changes.Written.Count)
            WriteChange(_written++);
        else
            return false;
        return true;
    }

    private void WriteRemoval(int index)
    {
        _records.Byte(SnapshotFormat.RemovalRecord);
        _records.Text(_changes.Removed.PathOf(index));
    }

    private void WriteChange(int index)
    {
        _records.Byte(SnapshotFormat.ChangeRecord);
        _records.Text(_changes.Written.PathOf(index));
        _znodes.Write(_changes.Written[index]);
    }
}
