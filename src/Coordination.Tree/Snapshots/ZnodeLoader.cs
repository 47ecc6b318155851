namespace Coordination.Tree.Snapshots;

/// <summary>
/// Adds the znodes of a snapshot to the tree in batches: while one batch is added, the next one is read. An error in a
/// batch is returned with the next one, but has the offset of its own batch.
/// </summary>
/// <param name="state">The tree.</param>
/// <param name="beside">See <see cref="SnapshotReader"/>.</param>
internal sealed class ZnodeLoader(TreeState state, Func<Func<string?>, Func<string?>>? beside)
{
    private readonly ZnodeReader _reader = new(state.Settings.PathSeed, state.Store.Segments);
    private readonly ZnodeLinker _linker = new(state);
    private List<ReadZnode> _read = [];
    private List<ReadZnode> _linked = [];
    private Func<string?>? _linking;
    private long _offset;
    private SnapshotFault? _fault;

    /// <summary>The number of znodes that have been read.</summary>
    public int Count => _reader.Count;

    public void Read(ref RecordReader record) => _reader.Read(ref record, _read);

    /// <summary>Starts to add the znodes that have been read, and returns the error of the previous batch.</summary>
    /// <param name="offset">The offset of the batch in the snapshot.</param>
    public SnapshotFault? HandOn(long offset)
    {
        // Input that ends within a chunk brings no znodes. Waiting then would leave only one thread at work.
        if (_read.Count == 0 || Wait() is not null)
            return _fault;

        (_read, _linked, _offset) = (_linked, _read, offset);
        _read.Clear();
        Func<string?> link = () => _linker.Link(_linked);
        _linking = beside is null ? link : beside(link);
        return null;
    }

    /// <summary>Like <see cref="HandOn"/>, but returns after all znodes have been added.</summary>
    public SnapshotFault? End(long offset) => HandOn(offset) ?? Wait();

    private SnapshotFault? Wait()
    {
        if (_linking?.Invoke() is { } reason)
            _fault ??= new SnapshotFault(_offset, reason);
        _linking = null;
        return _fault;
    }
}
