using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;

namespace Coordination.Tree.Snapshots;

/// <summary>Loads a tree from a snapshot, which can come in pieces of any size.</summary>
/// <remarks>
/// The input is not trusted. Chunks are verified, lengths are checked before memory is allocated, and at the end the
/// digest of the tree is compared with that of the snapshot.
/// </remarks>
public sealed class SnapshotReader
{
    private readonly ChunkAssembler _chunks = new();
    private readonly TreeLoader _loader;
    private long _offset;

    // An incomplete record is read again only when twice as much input is there. Otherwise a long record would be read
    // from its start with each chunk.
    private int _triedBytes;

    /// <summary>Creates a reader that uses one thread.</summary>
    public SnapshotReader()
        : this(null)
    {
    }

    /// <param name="beside">Starts a part of the work, possibly on another thread, and returns a function that waits
    /// for its result. Null to do all work on one thread.</param>
    /// <param name="announce">See <see cref="Znodes.RecordSegments.Announce"/>.</param>
    internal SnapshotReader(Func<Func<string?>, Func<string?>>? beside, Action<Span<byte>>? announce = null) =>
        _loader = new TreeLoader(beside, announce);

    /// <summary>The error in the snapshot; null if there is none so far.</summary>
    public SnapshotFault? Fault { get; private set; }

    /// <summary>Whether the <see cref="Fault"/> is a later format, and not damage.</summary>
    internal bool IsOfLaterVersion => _loader.IsOfLaterVersion;

    /// <summary>Whether to take an image for <see cref="Base"/>.</summary>
    internal bool KeepsBase
    {
        init => _loader.KeepsBase = value;
    }

    /// <summary>
    /// The tree before the snapshot's <see cref="TreeChanges"/>, or the tree itself if there are none. It is null until
    /// the end, and without <see cref="KeepsBase"/>.
    /// </summary>
    internal TreeImage? Base => _loader.Base;

    /// <summary>Reads the next piece. Returns false if the snapshot is invalid: see <see cref="Fault"/>.</summary>
    public bool TryRead(ReadOnlySpan<byte> input)
    {
        while (!input.IsEmpty && Fault is null)
        {
            int used = _chunks.Take(input, out string? fault);
            _offset += used;
            input = input[used..];
            if (fault is not null)
                Fault = new SnapshotFault(_offset, fault);
            else
                Load();
        }

        return Fault is null;
    }

    /// <summary>
    /// Returns the tree after the whole snapshot was read. Otherwise returns false, and <paramref name="fault"/> tells
    /// what is missing or invalid. Call it once.
    /// </summary>
    public bool TryFinish([NotNullWhen(true)] out ZnodeTree? tree, [NotNullWhen(false)] out SnapshotFault? fault)
    {
        tree = null;
        _triedBytes = 0;
        Load();
        if (Fault is null && (_chunks.IsWithinChunk || !_loader.IsEnded))
            Fault = _loader.End(_offset) ?? new SnapshotFault(_offset, "The snapshot ends too early.");
        fault = Fault;
        if (fault is not null)
            return false;

        tree = _loader.Finish();
        return true;
    }

    // Optimized immediately, like all code that runs for each of a million znodes. The start would be over before the
    // runtime optimizes it.
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void Load()
    {
        while (Fault is null && _chunks.Payload.Length > 2 * (long)_triedBytes)
        {
            var record = new RecordReader(_chunks.Payload);
            _loader.Load(ref record, _offset);
            if (record.Fault is { } fault)
            {
                Fault = _loader.End(_offset)
                    ?? new SnapshotFault(_offset, $"In the record after {_loader.ZnodeCount} znodes, {fault}.");
            }

            _triedBytes = record.IsBad ? _chunks.Payload.Length : 0;
            if (record.IsBad)
                break;
            _chunks.Skip(record.Position);
        }

        Fault ??= _loader.HandOn(_offset);
    }
}
