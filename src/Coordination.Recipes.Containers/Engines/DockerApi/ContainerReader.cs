using Docker.DotNet.Models;

namespace Coordination.Recipes.Containers.Engines.DockerApi;

/// <summary>Reads containers from the answers of the Docker library. Any part of an answer may be missing.</summary>
internal static class ContainerReader
{
    private const long NanosPerMilli = 1_000_000;

    /// <summary>The failures in a row that make a container unhealthy, if its check does not name them.</summary>
    private const long DefaultRetries = 3;

    public static ContainerSummary Read(ContainerListResponse listed) => new()
    {
        Id = listed.ID ?? "",
        Name = NameOf(listed.Names),
        Image = listed.Image ?? "",
        Status = StatusText.StatusOf(listed.State),
        Health = StatusText.HealthOf(listed.Status),
        Description = listed.Status ?? "",
        Labels = Copy(listed.Labels),
        Ports = PortReader.OfList(listed.Ports),
        Networks = PortReader.NetworksOf(listed.NetworkSettings?.Networks),
    };

    public static ContainerDetails Read(ContainerInspectResponse inspected) => new()
    {
        Id = inspected.ID ?? "",
        Name = inspected.Name?.TrimStart('/') ?? "",
        Image = inspected.Config?.Image ?? "",
        Status = StatusText.StatusOf(inspected.State?.Status),
        Health = HealthOf(inspected),
        StartedAt = inspected.State?.StartedAt ?? "",
        FinishedAt = inspected.State?.FinishedAt ?? "",
        ExitCode = (int)(inspected.State?.ExitCode ?? 0),
        WasOutOfMemory = inspected.State?.OOMKilled ?? false,
        WasRestarted = inspected.RestartCount > 0,
        Problem = inspected.State?.Error ?? "",
        StopSignal = inspected.Config?.StopSignal ?? "",
        StopTimeout = StopTimeOf(inspected.Config?.StopTimeout),
        Labels = Copy(inspected.Config?.Labels),
        Environment = VariablesOf(inspected.Config?.Env),
        Ports = PortReader.OfInspection(inspected.NetworkSettings?.Ports),
        Networks = PortReader.NetworksOf(inspected.NetworkSettings?.Networks),
        Limits = LimitsOf(inspected.HostConfig),
    };

    /// <summary>
    /// Docker calls every container with a health check unhealthy as soon as it has ended or is paused. After a pause
    /// it stays so until a check succeeds. The container is really unhealthy only if enough checks in a row failed.
    /// </summary>
    private static ContainerHealth HealthOf(ContainerInspectResponse inspected)
    {
        ContainerHealth told = StatusText.HealthOf(inspected.State?.Health?.Status);
        long failures = inspected.State?.Health?.FailingStreak ?? 0;
        long retries = inspected.Config?.Healthcheck?.Retries ?? 0;
        if (told != ContainerHealth.Unhealthy || failures >= (retries > 0 ? retries : DefaultRetries))
            return told;
        return StatusText.StatusOf(inspected.State?.Status) == ContainerStatus.Exited
            ? ContainerHealth.None : ContainerHealth.Starting;
    }

    /// <summary>A container also has the names that other containers link to, such as <c>/web/db</c>.</summary>
    private static string NameOf(IEnumerable<string>? names) =>
        (names ?? []).FirstOrDefault(static name => name.LastIndexOf('/') == 0)?.TrimStart('/') ?? "";

    private static Dictionary<string, string> Copy(IDictionary<string, string>? labels) =>
        labels is null ? [] : new Dictionary<string, string>(labels);

    private static Dictionary<string, string> VariablesOf(IEnumerable<string>? lines)
    {
        var variables = new Dictionary<string, string>();
        foreach (string line in lines ?? [])
        {
            int end = line.IndexOf('=', StringComparison.Ordinal);
            if (end > 0)
                variables[line[..end]] = line[(end + 1)..];
        }

        return variables;
    }

    private static ContainerLimits LimitsOf(HostConfig? host)
    {
        if (host is null)
            return new ContainerLimits();
        ThrottleDevice? read = host.BlkioDeviceReadBps?.FirstOrDefault();
        ThrottleDevice? written = host.BlkioDeviceWriteBps?.FirstOrDefault();
        return new ContainerLimits
        {
            CpuMillis = Limit(host.NanoCPUs / NanosPerMilli),
            MemoryBytes = Limit(host.Memory),
            MaxProcesses = Limit(host.PidsLimit ?? 0),
            BlockWeight = host.BlkioWeight == 0 ? null : host.BlkioWeight,
            BlockDevice = read?.Path ?? written?.Path,
            ReadBytesPerSecond = Limit((long)(read?.Rate ?? 0)),
            WriteBytesPerSecond = Limit((long)(written?.Rate ?? 0)),
        };
    }

    /// <summary>
    /// The engine writes −1 if it never kills the container. <see cref="SpecWriter"/> asks for that by the greatest
    /// number of seconds.
    /// </summary>
    private static TimeSpan? StopTimeOf(TimeSpan? time) =>
        time < TimeSpan.Zero || time?.TotalSeconds >= int.MaxValue ? Timeout.InfiniteTimeSpan : time;

    /// <summary>The engine writes 0 or −1 for no limit.</summary>
    private static long? Limit(long value) => value > 0 ? value : null;
}
