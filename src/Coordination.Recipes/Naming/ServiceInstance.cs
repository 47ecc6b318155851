using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using Coordination.Recipes.Naming.Layouts;

namespace Coordination.Recipes.Naming;

/// <summary>One endpoint of a service.</summary>
public sealed record ServiceInstance
{
    /// <summary>The greatest <see cref="Weight"/>.</summary>
    public const int MaxWeight = 1_000_000;

    /// <summary>The name of the service: one segment of a path.</summary>
    public required string Name { get; init; }

    /// <summary>The host name or IP address.</summary>
    public required string Address { get; init; }

    /// <summary>The port; null for none.</summary>
    public int? Port { get; init; }

    /// <summary>The port for TLS; null for none.</summary>
    public int? SslPort { get; init; }

    /// <summary>
    /// The id of the instance among those of the service: one segment of a path. Give an instance the same id after a
    /// restart, so that it takes the place of its former self at once. Default: address and port.
    /// </summary>
    public string Id
    {
        get => field ?? $"{Address}:{(Port ?? SslPort)?.ToString(CultureInfo.InvariantCulture)}".TrimEnd(':');
        init;
    }

    /// <summary>Words by which callers select instances. Default: none.</summary>
    public IReadOnlyList<string> Tags { get; init; } = [];

    /// <summary>
    /// The share of calls that the instance gets, from 0 (chosen last) to <see cref="MaxWeight"/>. Default: 1.
    /// Only <see cref="ServiceStrategy.Weighted"/> and <see cref="ServiceStrategy.LeastPending"/> use it.
    /// </summary>
    public int Weight { get; init; } = 1;

    /// <summary>The health that the instance reports.</summary>
    public ServiceHealth Health { get; init; }

    /// <summary>
    /// Whether the instance is about to stop. It ends the calls that it has begun, and is not chosen any more.
    /// </summary>
    public bool IsDraining { get; init; }

    /// <summary>
    /// Further data for callers: text or JSON. <see cref="ServiceLayout.Curator"/> tells how Java reads it. Default:
    /// null, none.
    /// </summary>
    public string? Payload { get; init; }

    /// <summary>
    /// The template of the instance's URI, with Curator's variables: <c>{scheme}://{address}:{port}</c>. Default: null,
    /// an http address, or an https address if there is only a port for TLS. <c>{scheme}</c> follows the same rule. For
    /// an instance from Curator's layout it is https as soon as there is a port for TLS, as in Java.
    /// </summary>
    public string? UriSpec { get; init; }

    /// <summary>The time of the registration, by the instance's own clock.</summary>
    public DateTimeOffset RegisteredAt { get; init; }

    /// <summary>The zxid of the registration; 0 before it.</summary>
    public long FencingToken { get; init; }

    /// <summary>The document that the instance was read from, in Curator's layout.</summary>
    internal CuratorDocument.Source Source { get; init; }

    /// <summary>Whether the instance can be chosen: it neither drains nor has a failing health.</summary>
    public bool CanServe => !IsDraining && Health != ServiceHealth.Failing;

    /// <summary>Reads a JSON payload.</summary>
    /// <param name="type">The type of the payload, from a source-generated context.</param>
    /// <returns>The payload; null if there is none.</returns>
    /// <exception cref="JsonException">The payload is not of that type.</exception>
    public T? ReadPayload<T>(JsonTypeInfo<T> type) =>
        Payload is null ? default : JsonSerializer.Deserialize(Payload, type);

    /// <summary>Returns a copy of the instance with a JSON payload.</summary>
    public ServiceInstance WithPayload<T>(T payload, JsonTypeInfo<T> type) =>
        this with { Payload = JsonSerializer.Serialize(payload, type) };

    /// <summary>The URI of the instance, made from <see cref="UriSpec"/>.</summary>
    /// <exception cref="UriFormatException">The result is no valid URI.</exception>
    public Uri ToUri() => new(UriTemplate.Expand(this));

    /// <exception cref="ArgumentException">A value is out of range.</exception>
    internal void Validate()
    {
        ArgumentException.ThrowIfNullOrEmpty(Name);
        ArgumentException.ThrowIfNullOrEmpty(Address);
        ArgumentNullException.ThrowIfNull(Tags);
        CheckPort(Port, nameof(Port));
        CheckPort(SslPort, nameof(SslPort));
        if (Weight is < 0 or > MaxWeight)
            throw new ArgumentException($"The weight {Weight} is not from 0 to {MaxWeight}.", nameof(Weight));
    }

    private static void CheckPort(int? port, string name)
    {
        if (port is < 0 or > ushort.MaxValue)
            throw new ArgumentException($"The port {port} is not from 0 to {ushort.MaxValue}.", name);
    }
}
