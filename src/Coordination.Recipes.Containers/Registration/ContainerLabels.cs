using System.Globalization;

namespace Coordination.Recipes.Containers.Registration;

/// <summary>
/// Reads the labels by which a container tells how it wants to be registered. If a label is missing, the setting of the
/// same meaning for Registrator (gliderlabs/registrator) counts: a label or an environment variable.
/// </summary>
internal sealed class ContainerLabels(
    IReadOnlyDictionary<string, string> labels, IReadOnlyDictionary<string, string> environment)
{
    private const string Prefix = "coord.";
    private const string MetaPrefix = Prefix + "meta.";

    public string? Service => Text("service") ?? Setting("SERVICE_NAME");

    public string? Tenant => Text("tenant");

    public string? Network => Text("network");

    public string[] Tags => Split(Text("tags") ?? Setting("SERVICE_TAGS"));

    /// <summary>The ports to which the registration is restricted; null for all ports.</summary>
    public (int Port, string? Protocol)[]? Ports => PortLabel is null
        ? null : [.. PortTexts.Select(ToPort).OfType<(int, string?)>()];

    /// <summary>Why a label cannot be used, as a clause; null if all can.</summary>
    public string? Fault =>
        Text("register") is { } said && !bool.TryParse(said, out _) ? $"coord.register is '{said}', not true or false"
        : (Ports is [] ? PortLabel : Array.Find(PortTexts, static text => ToPort(text) is null)) is { } port
            ? $"'{port}' in coord.port is no port of the container, such as 8080 or 53/udp"
            : null;

    public IEnumerable<KeyValuePair<string, string>> Meta =>
        from label in labels
        where label.Key.StartsWith(MetaPrefix, StringComparison.Ordinal) && label.Key.Length > MetaPrefix.Length
        select KeyValuePair.Create(label.Key[MetaPrefix.Length..], label.Value);

    /// <summary>Whether the container is to be registered; anything but true and false counts as not said.</summary>
    public bool IsRegistered(ContainerExposure exposure) =>
        bool.TryParse(Text("register"), out bool said)
            ? said : exposure == ContainerExposure.All && !IsSet("SERVICE_IGNORE");

    /// <summary>Whether the label <c>coord.register</c> asks for the registration.</summary>
    public bool IsWanted => bool.TryParse(Text("register"), out bool said) && said;

    public string? NameOfPort(int port) => Text(Numbered("port.", port, ""));

    /// <summary>The service that a port belongs to; null for that of the container.</summary>
    public string? ServiceOfPort(int port) =>
        Text(Numbered("port.", port, ".service")) ?? Setting(Numbered("SERVICE_", port, "_NAME"));

    /// <summary>The tags of a port; null for those of the container.</summary>
    public string[]? TagsOfPort(int port) =>
        (Text(Numbered("port.", port, ".tags")) ?? Setting(Numbered("SERVICE_", port, "_TAGS"))) is { } tags
            ? Split(tags) : null;

    /// <summary>Whether Registrator would leave a port out.</summary>
    public bool IsIgnored(int port) => IsSet(Numbered("SERVICE_", port, "_IGNORE"));

    // Unlike other labels, an empty one counts: a variable that is not set must not register all ports.
    private string? PortLabel => labels.GetValueOrDefault(Prefix + "port")?.Trim();

    private string[] PortTexts => (PortLabel ?? "").Split([',', ' '], StringSplitOptions.RemoveEmptyEntries);

    private static (int Port, string? Protocol)? ToPort(string text)
    {
        string[] parts = text.ToLowerInvariant().Split('/');
        return parts is [_] or [_, "tcp" or "udp" or "sctp"]
            && int.TryParse(parts[0], CultureInfo.InvariantCulture, out int port) && port is > 0 and < 65536
            ? (port, parts.ElementAtOrDefault(1)) : null;
    }

    private static string Numbered(string prefix, int port, string suffix) =>
        string.Create(CultureInfo.InvariantCulture, $"{prefix}{port}{suffix}");

    private static string[] Split(string? list) =>
        (list ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);

    private static string? Find(IReadOnlyDictionary<string, string> values, string name) =>
        values.TryGetValue(name, out string? text) && !string.IsNullOrWhiteSpace(text) ? text.Trim() : null;

    private bool IsSet(string name) =>
        Setting(name) is { } said && !said.Equals("false", StringComparison.OrdinalIgnoreCase);

    private string? Text(string name) => Find(labels, Prefix + name);

    private string? Setting(string name) => Find(labels, name) ?? Find(environment, name);
}
