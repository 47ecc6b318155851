using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Tree.Sessions;

namespace Coordination.Tree.Snapshots;

/// <summary>
/// Builds a tree record by record. An incomplete record changes nothing, and must be passed again with more input.
/// </summary>
/// <param name="beside">See <see cref="SnapshotReader"/>.</param>
/// <param name="announce">See <see cref="Znodes.RecordSegments.Announce"/>.</param>
internal sealed class TreeLoader(Func<Func<string?>, Func<string?>>? beside, Action<Span<byte>>? announce)
{
    private ZnodeLoader? _znodes;
    private ChangesLoader? _changes;
    private TreeHeader? _header;
    private TreeState? _state;
    private int _sessions;

    public bool IsEnded { get; private set; }

    /// <inheritdoc cref="SnapshotReader.IsOfLaterVersion" />
    public bool IsOfLaterVersion { get; private set; }

    /// <inheritdoc cref="SnapshotReader.KeepsBase" />
    public bool KeepsBase { get; set; }

    /// <inheritdoc cref="SnapshotReader.Base" />
    public TreeImage? Base { get; private set; }

    // The digest would find these planted bugs immediately. But the simulation must find such bugs without the digest.
    private static bool IsPlanted => PlantedBugs.IsOn(PlantedBugs.SnapshotLacksAnswers)
        || PlantedBugs.IsOn(PlantedBugs.SnapshotLosesOwners);

    /// <summary>The number of znodes that have been read. They may not be in the tree yet.</summary>
    public int ZnodeCount => _znodes?.Count ?? 0;

    /// <param name="record">The record.</param>
    /// <param name="offset">The offset in the snapshot, not before the end of the record.</param>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    public void Load(ref RecordReader record, long offset)
    {
        if (IsEnded)
            record.Fail("there is data after the end");
        else if (_header is null || _state is null || _znodes is null)
            LoadBeforeTree(ref record);
        else
            LoadNext(ref record, offset, _header, _state, _znodes);
    }

    /// <inheritdoc cref="ZnodeLoader.HandOn" />
    public SnapshotFault? HandOn(long offset) => _znodes?.HandOn(offset);

    /// <inheritdoc cref="ZnodeLoader.End" />
    public SnapshotFault? End(long offset) => _znodes?.End(offset);

    /// <summary>Returns the tree. Call it only after the end of the snapshot.</summary>
    public ZnodeTree Finish()
    {
        if (!IsEnded || _header is null || _state is null)
            throw new InvalidOperationException("The snapshot has not been read to its end.");
        return new ZnodeTree(_state, _header.Zxid, _header.TimeMs);
    }

    private void LoadBeforeTree(ref RecordReader record)
    {
        if (_changes is { IsComplete: false })
        {
            _changes.Load(ref record);
            return;
        }

        TreeHeader header = TreeHeader.Read(ref record, out ulong version);
        IsOfLaterVersion = version > SnapshotFormat.ChangesVersion;
        if (version == SnapshotFormat.ChangesVersion)
            BeginChanges(ref record, header);
        else if (!record.IsBad)
            BeginTree(header);
    }

    private void BeginChanges(ref RecordReader record, TreeHeader header)
    {
        if (_changes is not null)
            record.Fail("changes follow other changes");
        var changes = new ChangesLoader(header, ref record);
        if (!record.IsBad)
            _changes = changes;
    }

    private void BeginTree(TreeHeader header)
    {
        _header = header;
        _state = new TreeState(header.Settings);
        _state.Store.Segments.Announce = announce;
        _znodes = new ZnodeLoader(_state, beside);
        _state.Sessions.Opened = header.SessionsOpened;
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void LoadNext(
        ref RecordReader record, long offset, TreeHeader header, TreeState state, ZnodeLoader znodes)
    {
        switch (record.Byte())
        {
            case SnapshotFormat.SessionRecord when _sessions < header.Sessions:
                LoadSession(ref record, state);
                break;
            case SnapshotFormat.ZnodeRecord when _sessions == header.Sessions && znodes.Count < header.Znodes:
                znodes.Read(ref record);
                break;
            case SnapshotFormat.FooterRecord when _sessions == header.Sessions && znodes.Count == header.Znodes:
                LoadFooter(ref record, offset, header, state, znodes);
                break;
            default:
                record.Fail("a record is of an unknown kind, or the number of records is wrong");
                break;
        }
    }

    private void LoadSession(ref RecordReader record, TreeState state)
    {
        SessionImage session = SessionCodec.Read(ref record);
        if (!record.IsBad && !state.Sessions.TryRestore(session))
            record.Fail($"there are two sessions {session.Record.Id}");
        if (!record.IsBad)
            _sessions++;
    }

    private void LoadFooter(
        ref RecordReader record, long offset, TreeHeader header, TreeState state, ZnodeLoader loader)
    {
        int sessions = record.Count(int.MaxValue, "the number of sessions");
        int znodes = record.Count(int.MaxValue, "the number of znodes");
        var digest = new UInt128(record.UInt64(), record.UInt64());
        ulong end = record.UInt64();
        if (record.IsBad)
            return;

        if (sessions != header.Sessions || znodes != header.Znodes || end != SnapshotFormat.EndMagic)
            record.Fail("the end does not match the beginning");
        else if (loader.End(offset) is not null)
            record.Fail("an earlier znode is invalid"); // The error of that znode is reported, as it comes first.
        else if ((Complete(state, digest) ?? ApplyChanges(state, header)) is { } fault)
            record.Fail(fault);
        else
            IsEnded = true;
    }

    private string? ApplyChanges(TreeState state, TreeHeader header)
    {
        if (KeepsBase)
            Base = new ZnodeTree(state, header.Zxid, header.TimeMs).Capture();
        if (_changes is not { } changes)
            return null;
        (_header, _changes) = (changes.Header, null);
        return changes.ApplyTo(state) ?? Complete(state, changes.Digest);
    }

    // Call it only when all linking has ended. Returns the fault of the tree; null if it has none.
    private static string? Complete(TreeState state, UInt128 digest)
    {
        if (state.Store.Walk(ReservedPaths.Config, out _) is null
            || state.Store.Walk(ReservedPaths.Quota, out int quota) is null)
            return "a reserved znode is missing";
        if (unchecked(state.Store.Digest + state.Sessions.Digest) != digest && !IsPlanted)
            return "the digest of the tree does not match that of the snapshot";
        state.Quotas.RootSlot = quota;
        state.Acls.Sweep();
        return null;
    }
}
