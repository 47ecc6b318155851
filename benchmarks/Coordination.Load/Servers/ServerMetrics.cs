using System.Globalization;
using System.Net;

namespace Coordination.Load.Servers;

/// <summary>The answer of a server to <c>mntr</c>.</summary>
internal sealed class ServerMetrics
{
    private readonly string[] _lines;

    private ServerMetrics(string text) => _lines = text.Split('\n');

    /// <summary>A metric that is a whole number, by its name without <c>zk_</c>.</summary>
    public long this[string name] =>
        _lines.FirstOrDefault(line => line.StartsWith($"zk_{name}\t", StringComparison.Ordinal)) is { } found
            ? long.Parse(found.Split('\t')[1], CultureInfo.InvariantCulture)
            : throw new InvalidOperationException($"The server does not report {name}.");

    public static async Task<ServerMetrics> ReadAsync(IPEndPoint server) =>
        new(await ClusterState.AskAsync(server, "mntr"));
}
