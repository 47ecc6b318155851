using System.Text;
using Coordination.Raft;
using Coordination.Testing;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>What tests of the storage share: a small log, entries for it, and words for what it holds.</summary>
internal static class StorageWorld
{
    public const int SegmentBytes = 8192;

    public static readonly Guid Cluster = new("6ab1b1a5-5b0f-4d5b-8f0e-2a1c5d3e4f60");

    public static StorageOptions Options(ulong seed = 1) =>
        new() { SegmentBytes = SegmentBytes, Random = new SeededRandom(seed) };

    public static DataDirectory OpenMember(IStorage storage, StorageOptions? options = null)
    {
        DataDirectory directory = DataDirectory.Open(storage, 1, options ?? Options());
        directory.Join(Cluster);
        return directory;
    }

    /// <summary>Entries from one index to another, both included.</summary>
    public static Entry[] Entries(long from, long to, long term = 1, int bytes = 10) =>
    [
        .. Enumerable.Range((int)from, (int)(to - from + 1)).Select(index =>
            new Entry(index, term, EntryKind.Command, Encoding.ASCII.GetBytes($"{index}@{term}".PadRight(bytes)))),
    ];

    public static LogWrite Write(params Entry[] entries) => new(null, null, entries);

    /// <summary>Leaves a snapshot of three bytes.</summary>
    public static void Save(SnapshotFiles files, LogPosition position)
    {
        using SnapshotFileWriter writer = files.Create(position);
        writer.Write([1, 2, 3]);
        writer.Commit();
    }

    /// <summary>All that it says, to be compared.</summary>
    public static string Describe(RecoveredLog log) =>
        Describe(log.HardState, log.Start, log.Snapshot, log.Entries);

    public static string Describe(HardState state, LogPosition older, LogPosition newer, IEnumerable<Entry> entries) =>
        $"{state} {older} {newer} "
        + string.Join(' ', entries.Select(entry =>
            $"{entry.Index}@{entry.Term}:{entry.Kind}:{entry.Payload.Length}:{Checksum.Of(entry.Payload.Span):x}"));
}
