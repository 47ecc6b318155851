using System.Collections.Concurrent;
using System.Net;
using Coordination.Recipes.Containers.Engines;
using MiniCluster.Engines;

namespace MiniCluster;

/// <summary>What the command line asks for.</summary>
internal sealed record Settings
{
    public const string Usage = """
        --placement pack|crush    fills one host after the other, or draws hosts by a CRUSH map
        --engines A,B,C           the Docker engines of three or more hosts: unix:///PATH or tcp://HOST:PORT
        --registry HOST:PORT      the registry that all these engines can reach
        --vip ADDRESS/LENGTH      a virtual IP for the load balancer, which one of the hosts owns
        --interfaces A,B,C        the network interfaces for the virtual IP: a different one for each host
        """;

    private const int LeastHosts = 3;
    private const string NoRegistry = "local";

    public string Registry { get; private init; } = NoRegistry;

    public bool UsesCrush { get; private init; }

    /// <summary>The virtual IP with the length of its prefix; null for none.</summary>
    public string? VirtualIp { get; private init; }

    /// <summary>The interfaces for the virtual IP: one for each host, and none without it.</summary>
    public string[] Interfaces { get; private init; } = [];

    /// <summary>Where the load balancer listens: on a free port of the virtual IP, or else of this machine.</summary>
    public IPEndPoint Balancer { get; private init; } = new(IPAddress.Loopback, 0);

    public bool HasRealEngines => Engines.Length > 0;

    private string[] Engines { get; init; } = [];

    private int HostCount => HasRealEngines ? Engines.Length : LeastHosts;

    /// <summary>Whether each option has the others that it needs.</summary>
    private bool IsComplete => (!HasRealEngines || Registry != NoRegistry)
        && Interfaces.Length == (VirtualIp is null ? 0 : HostCount);

    /// <summary>Returns null if the command line is wrong.</summary>
    public static Settings? TryParse(string[] args)
    {
        Settings? settings = new();
        foreach (string[] option in args.Chunk(2))
            settings = settings?.With(option[0], option.Length == 2 ? option[1] : "");
        return settings is { IsComplete: true } ? settings : null;
    }

    /// <summary>Returns the engines of the hosts: those of the command line, or else three inside this process.
    /// </summary>
    public IContainerEngine[] Connect()
    {
        if (HasRealEngines)
            return [.. Engines.Select(static address => new DockerEngine(new() { Endpoint = new Uri(address) }))];
        var registry = new ConcurrentDictionary<string, string>();
        return [.. Enumerable.Range(0, LeastHosts).Select(_ => new LocalEngine(registry))];
    }

    private static bool IsAddress(string text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? address) && address.Scheme is "unix" or "tcp";

    private Settings? With(string option, string value) => option switch
    {
        "--placement" when value is "pack" or "crush" => this with { UsesCrush = value == "crush" },
        "--engines" when value.Split(',') is { Length: >= LeastHosts } engines && engines.All(IsAddress) =>
            this with { Engines = engines },
        "--registry" when value.Length > 0 => this with { Registry = value },
        "--vip" when IPAddress.TryParse(value.Split('/')[0], out IPAddress? address) =>
            this with { VirtualIp = value, Balancer = new IPEndPoint(address, 0) },
        "--interfaces" when value.Length > 0 => this with { Interfaces = [.. value.Split(',').Distinct()] },
        _ => null,
    };
}
