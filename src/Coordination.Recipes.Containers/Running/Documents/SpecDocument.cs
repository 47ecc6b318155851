using System.Text.Json;
using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Running.Documents;

/// <summary>
/// All of a container that it cannot change later, as JSON. What has its default is left out. So a property that a
/// later version adds does not change the text of requests that lack it.
/// </summary>
internal sealed class SpecDocument
{
    private const long MostMs = 1_000_000_000_000;

    public string? Image { get; set; }

    public string[]? Command { get; set; }

    public string[]? EntryPoint { get; set; }

    // Not a SortedDictionary: the reader would create one that compares keys by the culture, and merges some.
    public IDictionary<string, string>? Environment { get; set; }

    public IDictionary<string, string>? Labels { get; set; }

    public PortDocument[]? Ports { get; set; }

    public MountDocument[]? Mounts { get; set; }

    public string? Network { get; set; }

    public string? User { get; set; }

    public string? WorkingDirectory { get; set; }

    public HealthCheckDocument? HealthCheck { get; set; }

    public string? StopSignal { get; set; }

    public long? StopTimeoutMs { get; set; }

    public static SpecDocument Of(ContainerSpec spec) => new()
    {
        Image = spec.Image,
        Command = Some(spec.Command),
        EntryPoint = Some(spec.EntryPoint),
        Environment = Sort(spec.Environment),
        Labels = Sort(spec.Labels),
        Ports = Some(spec.Ports.Select(PortDocument.Of)),
        Mounts = Some(spec.Mounts.Select(MountDocument.Of)),
        Network = spec.Network,
        User = spec.User,
        WorkingDirectory = spec.WorkingDirectory,
        HealthCheck = spec.HealthCheck is { } check ? HealthCheckDocument.Of(check) : null,
        StopSignal = spec.StopSignal,
        StopTimeoutMs = spec.StopTimeout is { } time ? MsOf(time) : null,
    };

    /// <exception cref="JsonException">The container has no image.</exception>
    public ContainerSpec ToSpec(ContainerLimits limits) => new()
    {
        Image = Image ?? throw new JsonException("The container has no image."),
        Command = [.. (Command ?? []).OfType<string>()],
        EntryPoint = [.. (EntryPoint ?? []).OfType<string>()],
        Environment = Sort(Environment) ?? [],
        Labels = Sort(Labels) ?? [],
        Limits = limits,
        Ports = [.. (Ports ?? []).OfType<PortDocument>().Select(static port => port.ToPort())],
        Mounts = [.. (Mounts ?? []).OfType<MountDocument>().Select(static mount => mount.ToMount())],
        Network = Network,
        User = User,
        WorkingDirectory = WorkingDirectory,
        HealthCheck = HealthCheck?.ToHealthCheck(),
        StopSignal = StopSignal,
        StopTimeout = StopTimeoutMs is { } time ? TimeOf(time) : null,
    };

    private static T[]? Some<T>(IEnumerable<T> items)
    {
        T[] all = [.. items];
        return all.Length == 0 ? null : all;
    }

    private static SortedDictionary<string, string>? Sort(IEnumerable<KeyValuePair<string, string>>? pairs)
    {
        var sorted = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach ((string key, string? value) in pairs ?? [])
            sorted[key] = value ?? ""; // A person may have written null.
        return sorted.Count == 0 ? null : sorted;
    }

    private static long MsOf(TimeSpan time) => (long)time.TotalMilliseconds;

    private static TimeSpan TimeOf(long timeMs) => timeMs == Timeout.Infinite
        ? Timeout.InfiniteTimeSpan : TimeSpan.FromMilliseconds(Math.Clamp(timeMs, 0, MostMs));

    /// <summary>A port as JSON.</summary>
    internal sealed class PortDocument
    {
        public int Port { get; set; }

        public string? Protocol { get; set; }

        public string? HostIp { get; set; }

        public int? HostPort { get; set; }

        public static PortDocument Of(ContainerPort port) => new()
        {
            Port = port.Port,
            Protocol = port.Protocol == "tcp" ? null : port.Protocol,
            HostIp = port.HostIp.Length == 0 ? null : port.HostIp,
            HostPort = port.HostPort == 0 ? null : port.HostPort,
        };

        public ContainerPort ToPort() => new()
        {
            Port = Port,
            Protocol = Protocol ?? "tcp",
            HostIp = HostIp ?? "",
            HostPort = HostPort ?? 0,
        };
    }

    /// <summary>A folder or a volume as JSON.</summary>
    internal sealed class MountDocument
    {
        public string? Source { get; set; }

        public string? Target { get; set; }

        public bool? ReadOnly { get; set; }

        public static MountDocument Of(ContainerMount mount) => new()
        {
            Source = mount.Source,
            Target = mount.Target,
            ReadOnly = mount.IsReadOnly ? true : null,
        };

        public ContainerMount ToMount() => new()
        {
            Source = Source ?? throw new JsonException("A mount has no source."),
            Target = Target ?? throw new JsonException("A mount has no target."),
            IsReadOnly = ReadOnly ?? false,
        };
    }

    /// <summary>A health check as JSON.</summary>
    internal sealed class HealthCheckDocument
    {
        public string[]? Command { get; set; }

        public long? IntervalMs { get; set; }

        public long? TimeoutMs { get; set; }

        public long? StartPeriodMs { get; set; }

        public int? Retries { get; set; }

        public static HealthCheckDocument Of(ContainerHealthCheck check) => new()
        {
            Command = [.. check.Command],
            IntervalMs = MsOf(check.Interval),
            TimeoutMs = MsOf(check.Timeout),
            StartPeriodMs = MsOf(check.StartPeriod),
            Retries = check.Retries,
        };

        public ContainerHealthCheck ToHealthCheck()
        {
            var check = new ContainerHealthCheck { Command = [.. (Command ?? []).OfType<string>()] };
            return check with
            {
                Interval = IntervalMs is { } interval ? TimeOf(interval) : check.Interval,
                Timeout = TimeoutMs is { } timeout ? TimeOf(timeout) : check.Timeout,
                StartPeriod = StartPeriodMs is { } period ? TimeOf(period) : check.StartPeriod,
                Retries = Retries ?? check.Retries,
            };
        }
    }
}
