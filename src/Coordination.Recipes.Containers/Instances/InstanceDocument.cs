using System.Text.Json;
using System.Text.Json.Serialization;
using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Instances;

/// <summary>
/// A registered container as JSON. Equal instances give equal texts, so a text tells whether there is something to
/// write.
/// </summary>
internal sealed class InstanceDocument
{
    public string? Id { get; set; }

    public string? Host { get; set; }

    public string? Name { get; set; }

    public string? Service { get; set; }

    public string? Tenant { get; set; }

    public string? State { get; set; }

    public string? Health { get; set; }

    public bool Draining { get; set; }

    /// <summary>For readers without this library; it follows from the other properties.</summary>
    public bool Ready { get; set; }

    public string? Image { get; set; }

    public string? StartedAt { get; set; }

    public EndpointDocument[]? Endpoints { get; set; }

    public string[]? Tags { get; set; }

    public IDictionary<string, string>? Meta { get; set; }

    public static InstanceDocument Of(ContainerInstance instance) => new()
    {
        Id = instance.Id,
        Host = instance.Host,
        Name = instance.Name,
        Service = instance.Service,
        Tenant = instance.Tenant,
        State = NameOf(instance.State),
        Health = NameOf(instance.Health),
        Draining = instance.IsDraining,
        Ready = instance.IsReady,
        Image = instance.Image,
        StartedAt = instance.StartedAt,
        Endpoints = [.. instance.Endpoints.Select(EndpointDocument.Of)],
        Tags = [.. instance.Tags],
        Meta = Sort(instance.Meta),
    };

    /// <exception cref="JsonException">A property that every instance has is missing, or has an unknown value.
    /// </exception>
    public ContainerInstance ToInstance() => new()
    {
        Id = Id ?? throw new JsonException("The instance has no id."),
        Host = Host ?? throw new JsonException("The instance has no host."),
        Name = Name ?? "",
        Service = Service ?? throw new JsonException("The instance has no service."),
        Tenant = Tenant ?? ContainerInstance.DefaultTenant,
        State = StateOf(State),
        Health = HealthOf(Health),
        IsDraining = Draining,
        Image = Image ?? "",
        StartedAt = StartedAt ?? "",
        Endpoints =
        [
            .. (Endpoints ?? []).OfType<EndpointDocument>().Select(static endpoint => endpoint.ToEndpoint()),
        ],
        Tags = [.. (Tags ?? []).OfType<string>()],
        Meta = Sort(Meta),
    };

    private static SortedDictionary<string, string> Sort(IEnumerable<KeyValuePair<string, string>>? meta)
    {
        var sorted = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach ((string key, string value) in meta ?? [])
            sorted[key] = value;
        return sorted;
    }

    private static string NameOf(ContainerInstanceState state) => state switch
    {
        ContainerInstanceState.Running => "running",
        ContainerInstanceState.Paused => "paused",
        _ => "unknown",
    };

    private static ContainerInstanceState StateOf(string? name) => name switch
    {
        "running" => ContainerInstanceState.Running,
        "paused" => ContainerInstanceState.Paused,
        "unknown" => ContainerInstanceState.Unknown,
        _ => throw new JsonException($"The state '{name}' is unknown."),
    };

    private static string NameOf(ContainerHealth health) => health switch
    {
        ContainerHealth.Starting => "starting",
        ContainerHealth.Healthy => "healthy",
        ContainerHealth.Unhealthy => "unhealthy",
        _ => "none",
    };

    private static ContainerHealth HealthOf(string? name) => name switch
    {
        "none" => ContainerHealth.None,
        "starting" => ContainerHealth.Starting,
        "healthy" => ContainerHealth.Healthy,
        "unhealthy" => ContainerHealth.Unhealthy,
        _ => throw new JsonException($"The health '{name}' is unknown."),
    };

    /// <summary>An endpoint as JSON.</summary>
    internal sealed class EndpointDocument
    {
        public string? Name { get; set; }

        public string? Proto { get; set; }

        public int Port { get; set; }

        public string? HostIp { get; set; }

        public int HostPort { get; set; }

        public string? Ip { get; set; }

        public string? Network { get; set; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Service { get; set; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string[]? Tags { get; set; }

        public static EndpointDocument Of(ContainerEndpoint endpoint) => new()
        {
            Name = endpoint.Name,
            Proto = endpoint.Protocol,
            Port = endpoint.Port,
            HostIp = endpoint.HostIp,
            HostPort = endpoint.HostPort,
            Ip = endpoint.Ip,
            Network = endpoint.Network,
            Service = endpoint.Service,
            Tags = endpoint.Tags?.ToArray(),
        };

        public ContainerEndpoint ToEndpoint() => new()
        {
            Name = Name ?? "",
            Protocol = Proto ?? "tcp",
            Port = Port,
            HostIp = HostIp ?? "",
            HostPort = HostPort,
            Ip = Ip ?? "",
            Network = Network ?? "",
            Service = Service,
            Tags = Tags?.OfType<string>().ToArray(),
        };
    }
}
