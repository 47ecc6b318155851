using Coordination.Testing;

namespace Coordination.Tests.Transports.Raft;

/// <summary>Lists the finished files of a replica on a simulated disk, by their paths and the oldest first.</summary>
internal static class DiskNames
{
    public static string[] SnapshotNames(this SimulatedDisk disk) => NamesOf(disk, ".snap");

    public static string[] BaseNames(this SimulatedDisk disk) => NamesOf(disk, ".base");

    public static string[] SegmentNames(this SimulatedDisk disk) => NamesOf(disk, ".log");

    private static string[] NamesOf(SimulatedDisk disk, string extension) =>
    [
        .. disk.Files.Keys.Where(name => name.EndsWith(extension, StringComparison.Ordinal))
            .Order(StringComparer.Ordinal),
    ];
}
