using Docker.DotNet.Models;

namespace Coordination.Recipes.Containers.Engines.DockerApi;

/// <summary>Takes one measurement of a container, and reads it.</summary>
internal sealed class StatsReader : IProgress<ContainerStatsResponse>
{
    private ContainerStatsResponse? _last;

    public void Report(ContainerStatsResponse value) => _last = value;

    /// <exception cref="ContainerEngineException">The engine has sent no measurement.</exception>
    public ContainerStats Read()
    {
        if (_last is not { } last)
        {
            throw new ContainerEngineException(
                ContainerEngineError.Failed, "The container engine has measured nothing.");
        }

        IEnumerable<NetworkStats> networks = last.Networks?.Values ?? [];
        long cpuTimeNs = (long)(last.CPUStats?.CPUUsage?.TotalUsage ?? 0);
        return new ContainerStats
        {
            // A missing time would count as a local one, which is out of range east of UTC.
            Time = last.Read == default ? default : new DateTimeOffset(last.Read),
            CpuTime = TimeSpan.FromTicks(cpuTimeNs / TimeSpan.NanosecondsPerTick),
            MemoryBytes = MemoryOf(last.MemoryStats),
            ProcessCount = (long)(last.PidsStats?.Current ?? 0),
            ReceivedBytes = networks.Sum(static network => (long)network.RxBytes),
            SentBytes = networks.Sum(static network => (long)network.TxBytes),
            ReadBytes = BytesOf(last.BlkioStats, "read"),
            WrittenBytes = BytesOf(last.BlkioStats, "write"),
        };
    }

    /// <summary>
    /// Cached files that were not read lately count as usage, but the kernel drops them when it needs memory. They have
    /// one name in version 1 of control groups and another in version 2.
    /// </summary>
    private static long MemoryOf(MemoryStats? memory)
    {
        ulong cache = 0;
        if (memory?.Stats is { } stats && !stats.TryGetValue("total_inactive_file", out cache))
            stats.TryGetValue("inactive_file", out cache);
        return Math.Max(0, (long)(memory?.Usage ?? 0) - (long)cache);
    }

    private static long BytesOf(BlkioStats? disks, string operation) =>
        (disks?.IoServiceBytesRecursive ?? [])
            .Where(entry => string.Equals(entry.Op, operation, StringComparison.OrdinalIgnoreCase))
            .Sum(static entry => (long)entry.Value);
}
