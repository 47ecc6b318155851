using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;

namespace Coordination.Recipes.Containers.Registration;

/// <summary>Makes the registration of a container from what the engine knows, its labels and the options.</summary>
/// <param name="Host">The name of the host.</param>
/// <param name="HostAddress">The address at which other hosts reach this one.</param>
/// <param name="Exposure">Whether containers without labels are registered.</param>
/// <param name="Network">The network for containers that name none; null or blank for their first one.</param>
internal sealed record InstanceMaker(string Host, string HostAddress, ContainerExposure Exposure, string? Network)
{
    /// <summary>
    /// The most endpoints of a registration. A telephone exchange may publish 10,000 ports, and a znode holds 1 MiB.
    /// </summary>
    public const int MostEndpoints = 1_000;

    /// <summary>Containers in this network share the ports of the host, and the engine does not list them.</summary>
    private const string HostNetwork = "host";

    /// <summary>Returns the registration; null if the container does not run, or is not to be registered.</summary>
    public ContainerInstance? Make(ContainerDetails details)
    {
        var labels = new ContainerLabels(details.Labels, details.Environment);
        if (StateOf(details.Status) is not { } state || !labels.IsRegistered(Exposure))
            return null;
        if (labels.Ports is [])
            return null; // The label is there to keep callers from the other ports.
        ContainerEndpoint[] endpoints = [.. EndpointsOf(details, labels)];
        if (endpoints.Length == 0 && details.Ports.Count > 0 && !labels.IsWanted)
            return null; // Each of its ports is to be ignored.
        return new ContainerInstance
        {
            Id = details.Id,
            Host = Host,
            Name = details.Name,
            Service = labels.Service ?? ServiceOf(endpoints) ?? ServiceOf(details),
            Tenant = labels.Tenant ?? ContainerInstance.DefaultTenant,
            State = state,
            Health = details.Health,
            Image = details.Image,
            StartedAt = details.StartedAt,
            Endpoints = endpoints,
            Tags = labels.Tags,
            Meta = new Dictionary<string, string>(labels.Meta),
        };
    }

    /// <summary>Why a label of the container cannot be used, as a clause; null if all can.</summary>
    public static string? FindLabelFault(ContainerDetails details)
    {
        var labels = new ContainerLabels(details.Labels, details.Environment);
        return labels.Fault ?? (labels.Network is { } network && !details.Networks.Any(one => one.Name == network)
            ? $"coord.network is '{network}', but the container is in no such network" : null);
    }

    /// <summary>The state of a container that runs; null for all others.</summary>
    public static ContainerInstanceState? StateOf(ContainerStatus status) => status switch
    {
        ContainerStatus.Running => ContainerInstanceState.Running,
        ContainerStatus.Paused => ContainerInstanceState.Paused,
        _ => null,
    };

    /// <summary>The service of the first port, if each port belongs to a service of its own; else null.</summary>
    private static string? ServiceOf(ContainerEndpoint[] endpoints) =>
        Array.Exists(endpoints, static endpoint => endpoint.Service is null)
            ? null : endpoints.FirstOrDefault()?.Service;

    /// <summary>The name of the image without its registry, path and tag. An image without a name has only an id.
    /// </summary>
    private static string ServiceOf(ContainerDetails details)
    {
        string image = details.Image.Split('@')[0];
        string name = image[(image.LastIndexOf('/') + 1)..].Split(':')[0];
        return name is "" or "sha256" ? details.Name : name;
    }

    private IEnumerable<ContainerEndpoint> EndpointsOf(ContainerDetails details, ContainerLabels labels)
    {
        string? chosen = labels.Network ?? Network;
        ContainerNetwork? network = string.IsNullOrWhiteSpace(chosen)
            ? details.Networks.FirstOrDefault()
            : details.Networks.FirstOrDefault(one => one.Name == chosen);
        (int Port, string? Protocol)[] wanted = labels.Ports ?? [];
        IReadOnlyList<ContainerPort> ports = wanted.Length > 0
            ? details.Ports : [.. details.Ports.Where(port => !labels.IsIgnored(port.Port))];
        return ChoosePorts(ports, wanted)
            .Select(port => EndpointOf(port, network, labels.NameOfPort(port.Port)))
            .Distinct()
            .Take(MostEndpoints)
            .Select(endpoint => endpoint with
            {
                Service = labels.ServiceOfPort(endpoint.Port),
                Tags = labels.TagsOfPort(endpoint.Port),
            });
    }

    private static IEnumerable<ContainerPort> ChoosePorts(
        IReadOnlyList<ContainerPort> ports, (int Port, string? Protocol)[] chosen)
    {
        // The engine publishes a port on IPv4 and on IPv6: for callers that is one place.
        HashSet<(int, string)> onIPv4 =
        [
            .. ports.Where(static port => port.HostIp == "0.0.0.0").Select(static port => (port.Port, port.Protocol)),
        ];
        IEnumerable<ContainerPort> places =
            ports.Where(port => port.HostIp != "::" || !onIPv4.Contains((port.Port, port.Protocol)));
        if (chosen.Length == 0)
            return places;
        return chosen.SelectMany(choice => places
            .Where(port => port.Port == choice.Port && port.Protocol == (choice.Protocol ?? port.Protocol))
            .DefaultIfEmpty(new ContainerPort { Port = choice.Port, Protocol = choice.Protocol ?? "tcp" }));
    }

    private ContainerEndpoint EndpointOf(ContainerPort port, ContainerNetwork? network, string? name)
    {
        bool isHosts = network?.Name == HostNetwork;
        int hostPort = isHosts ? port.Port : port.HostPort;
        bool isOnAll = port.HostIp is "" or "0.0.0.0" or "::";
        return new ContainerEndpoint
        {
            Name = name ?? $"{port.Port}/{port.Protocol}",
            Protocol = port.Protocol,
            Port = port.Port,
            HostIp = hostPort == 0 ? "" : isOnAll ? HostAddress : port.HostIp,
            HostPort = hostPort,
            Ip = network?.Address ?? "",
            Network = network?.Name ?? "",
        };
    }
}
