using Coordination.Work;
using Docker.DotNet.Models;

namespace Coordination.Recipes.Containers.Engines.DockerApi;

/// <summary>Writes what is to be created, or changed, in the words of the Docker library.</summary>
internal static class SpecWriter
{
    private const long NanosPerMilli = 1_000_000;

    public static CreateContainerParameters Create(ContainerSpec spec)
    {
        var written = new CreateContainerParameters
        {
            Image = spec.Image,
            Env = [.. spec.Environment.Select(static variable => $"{variable.Key}={variable.Value}")],
            Labels = new Dictionary<string, string>(spec.Labels),
            ExposedPorts = spec.Ports.Select(PortReader.NameOf).Distinct()
                .ToDictionary(static name => name, static _ => default(EmptyStruct)),
            HostConfig = HostConfigOf(spec),
            StopTimeout = spec.StopTimeout is { } time ? TimeSpan.FromSeconds(GraceOf(time)) : null,
        };
        if (spec.Name is { } name)
            written.Name = name;
        if (spec.Command.Count > 0)
            written.Cmd = [.. spec.Command];
        if (spec.EntryPoint.Count > 0)
            written.Entrypoint = [.. spec.EntryPoint];
        if (spec.User is { } user)
            written.User = user;
        if (spec.WorkingDirectory is { } folder)
            written.WorkingDir = folder;
        if (spec.StopSignal is { } signal)
            written.StopSignal = signal;
        if (spec.HealthCheck is { } check)
            written.Healthcheck = CheckOf(check);
        return written;
    }

    /// <summary>The whole seconds that a container gets to stop. With 0 the engine would kill it at once.</summary>
    public static int GraceOf(TimeSpan time) => time == Timeout.InfiniteTimeSpan
        ? int.MaxValue : (int)Math.Clamp(Math.Ceiling(time.TotalSeconds), 0, int.MaxValue);

    /// <summary>The engine takes 0 for a limit that stays as it is.</summary>
    public static ContainerUpdateParameters Update(ContainerLimits limits) => new()
    {
        NanoCPUs = NanoCpusOf(limits),
        Memory = limits.MemoryBytes ?? 0,
        MemorySwap = limits.MemoryBytes ?? 0,
        PidsLimit = limits.MaxProcesses,
        BlkioWeight = (ushort)(limits.BlockWeight ?? 0),
    };

    public static ImageBuildParameters Build(ImageBuild build)
    {
        var written = new ImageBuildParameters
        {
            Dockerfile = build.Dockerfile,
            Tags = [.. build.Names],
            BuildArgs = new Dictionary<string, string>(build.Arguments),
            NoCache = !build.UsesCache,
            Remove = true,
            ForceRemove = true,
        };
        if (build.Target is { } target)
            written.Target = target;
        return written;
    }

    private static HostConfig HostConfigOf(ContainerSpec spec)
    {
        ContainerLimits limits = spec.Limits;
        var host = new HostConfig
        {
            NanoCPUs = NanoCpusOf(limits),
            Memory = limits.MemoryBytes ?? 0,
            MemorySwap = limits.MemoryBytes ?? 0, // Memory and swap together: none is left for swap.
            PidsLimit = limits.MaxProcesses,
            BlkioWeight = (ushort)(limits.BlockWeight ?? 0),
            PortBindings = spec.Ports.GroupBy(PortReader.NameOf).ToDictionary(
                static port => port.Key, static port => BindingsOf(port)),
            Mounts = [.. spec.Mounts.Select(MountOf)],
        };
        if (spec.Network is { } network)
            host.NetworkMode = network;
        if (RateOf(limits.BlockDevice, limits.ReadBytesPerSecond) is { } read)
            host.BlkioDeviceReadBps = [read];
        if (RateOf(limits.BlockDevice, limits.WriteBytesPerSecond) is { } write)
            host.BlkioDeviceWriteBps = [write];
        return host;
    }

    private static IList<PortBinding> BindingsOf(IEnumerable<ContainerPort> ports) =>
    [
        .. ports.Select(static port => new PortBinding
        {
            HostIP = port.HostIp,
            HostPort = port.HostPort == 0 ? "" : $"{port.HostPort}",
        }),
    ];

    // It must not overflow. The engine refuses more processors than it has, and says how many those are.
    private static long NanoCpusOf(ContainerLimits limits) =>
        Math.Min(limits.CpuMillis ?? 0, long.MaxValue / NanosPerMilli) * NanosPerMilli;

    private static Mount MountOf(ContainerMount mount) => new()
    {
        Type = mount.Source.StartsWith('/') ? "bind" : "volume",
        Source = mount.Source,
        Target = mount.Target,
        ReadOnly = mount.IsReadOnly,
    };

    private static HealthcheckConfig CheckOf(ContainerHealthCheck check) => new()
    {
        Test = ["CMD", .. check.Command],
        Interval = check.Interval.Finite(),
        Timeout = check.Timeout.Finite(),
        StartPeriod = check.StartPeriod.Finite(),
        Retries = check.Retries,
    };

    private static ThrottleDevice? RateOf(string? device, long? bytesPerSecond) =>
        device is null || bytesPerSecond is not { } rate
            ? null : new ThrottleDevice { Path = device, Rate = (ulong)rate };
}
