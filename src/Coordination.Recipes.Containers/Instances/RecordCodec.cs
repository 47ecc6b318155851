using System.Globalization;
using System.Net;
using System.Text.Json;
using Coordination.Recipes.Naming;
using Coordination.Recipes.Naming.Layouts;

namespace Coordination.Recipes.Containers.Instances;

/// <summary>
/// Writes and reads containers as the data of znodes. The data is an instance of a service like any other. Its payload
/// is all that there is to know about the container.
/// </summary>
internal static class RecordCodec
{
    public static byte[] Write(ContainerInstance instance) => Write(instance, instance.Service);

    /// <summary>
    /// Writes the record of a container for one of its services. Only that of its own service has the payload, so
    /// that readers see each container once.
    /// </summary>
    public static byte[] Write(ContainerInstance instance, string service)
    {
        (string address, int? port, IReadOnlyList<string> tags) = PlaceOf(instance, service);
        var record = new ServiceInstance
        {
            Name = ContainerPaths.NameOf(service),
            Address = address,
            Port = port,
            Tags = tags,
            IsDraining = instance.IsDraining,
            Health = (instance with { IsDraining = false }).IsReady ? ServiceHealth.Passing : ServiceHealth.Failing,
            Payload = service == instance.Service ? instance.ToJson() : null,
            RegisteredAt = TimeOf(instance.StartedAt) ?? DateTimeOffset.UnixEpoch,
        };
        return InstanceCodec.Write(record, ServiceLayout.Coordination);
    }

    /// <summary>Returns the container; null if the znode is another service's, or no instance at all.</summary>
    public static ContainerInstance? TryRead(in ZNode znode)
    {
        if (InstanceCodec.TryRead(znode, ServiceLayout.Coordination)?.Payload is not { } payload)
            return null;
        try
        {
            return JsonSerializer.Deserialize(payload, InstanceJson.Default.InstanceDocument)?.ToInstance();
        }
        catch (JsonException)
        {
            return null; // Other services have payloads of their own.
        }
    }

    /// <summary>Reads a time as an engine writes it; null if it is none.</summary>
    public static DateTimeOffset? TimeOf(string text) => DateTimeOffset.TryParse(
        text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out DateTimeOffset time) ? time : null;

    /// <summary>
    /// The place for callers who know only the service: the first port that the host publishes, else the first port of
    /// the container, else the host. Only if no port belongs to the service, all of them count. A port that the host
    /// publishes for itself alone comes after the other published ones, and TCP comes before other protocols.
    /// </summary>
    private static (string Address, int? Port, IReadOnlyList<string> Tags) PlaceOf(
        ContainerInstance instance, string service)
    {
        ContainerEndpoint[] ports =
            [.. instance.Endpoints.Where(one => (one.Service ?? instance.Service) == service)];
        if (ports.Length == 0)
            ports = [.. instance.Endpoints];
        ports = [.. ports.OrderBy(static one => one.Protocol != "tcp")];
        ContainerEndpoint? published = Array.Find(ports, static one => one.HostPort > 0 && !IsForHostAlone(one))
            ?? Array.Find(ports, static one => one.HostPort > 0);
        if (published is not null)
            return (published.HostIp, published.HostPort, published.Tags ?? instance.Tags);
        if (Array.Find(ports, static one => one.Ip.Length > 0) is { } own)
            return (own.Ip, own.Port, own.Tags ?? instance.Tags);
        return (instance.Host, null, instance.Tags);
    }

    private static bool IsForHostAlone(ContainerEndpoint port) =>
        IPAddress.TryParse(port.HostIp, out IPAddress? address) && IPAddress.IsLoopback(address);
}
