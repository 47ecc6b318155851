using System.Text.Json;
using Coordination.Ensemble;
using Coordination.Transports.Tcp.Server.FourLetterWords;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>The state and the configuration of a server, as AdminServer reports them.</summary>
internal static class ServerJson
{
    public static void WriteStats(Utf8JsonWriter json, CoordinationServer server)
    {
        ServerCounters counters = server.Counters;
        (long min, double mean, long max) = counters.Latency;
        json.WriteString("version", ServerReports.Version);
        json.WriteBoolean("read_only", server.Ensemble.IsReadOnly);
        json.WriteStartObject("server_stats");
        json.WriteNumber("packets_sent", counters.Sent);
        json.WriteNumber("packets_received", counters.Received);
        json.WriteNumber("data_dir_size", server.SnapshotsSize.Read());
        json.WriteNumber("log_dir_size", server.LogSize.Read());
        json.WriteString("server_state", ServerMode.Of(server) ?? "looking");
        json.WriteNumber("last_processed_zxid", server.Ensemble.LastZxid.Value);
        json.WriteNumber("outstanding_requests", server.Ports.Outstanding);
        json.WriteNumber("avg_latency", Math.Round(ServerReports.Milliseconds(server, mean), 4));
        json.WriteNumber("max_latency", (long)ServerReports.Milliseconds(server, max));
        json.WriteNumber("min_latency", (long)ServerReports.Milliseconds(server, min));
        json.WriteNumber("num_alive_client_connections", server.Ports.SocketCount);
        json.WriteNumber(
            "uptime", (long)server.Options.TimeProvider.GetElapsedTime(server.StartedAt).TotalMilliseconds);
        json.WriteNumber("auth_failed_count", server.Ensemble.Counters.FailedAuthentications);
        json.WriteEndObject();
        json.WriteNumber("node_count", server.Ensemble.ZnodeCount);
    }

    public static void WriteMetrics(Utf8JsonWriter json, IEnumerable<Metric> metrics)
    {
        foreach (Metric metric in metrics)
        {
            json.WritePropertyName(metric.Name);
            if (metric.IsNumber)
                json.WriteRawValue(metric.Value);
            else
                json.WriteStringValue(metric.Value);
        }
    }

    public static void WriteConfiguration(Utf8JsonWriter json, CoordinationServer server)
    {
        EnsembleOptions options = server.Ensemble.Options;
        json.WriteNumber("client_port", server.Ports.PortOf(isSecure: false, server));
        if (server.Ports.PortOf(isSecure: true, server) is > 0 and var secure)
            json.WriteNumber("secure_client_port", secure);
        json.WriteString("data_dir", server.Ensemble.Places?.Snapshots ?? "");
        json.WriteString("data_log_dir", server.Ensemble.Places?.Log ?? "");
        json.WriteNumber("tick_time", server.Ensemble.TickMs);
        json.WriteNumber("max_client_cnxns", options.Limits.ConnectionsPerAddress);
        json.WriteNumber("min_session_timeout", (long)options.MinSessionTimeout.TotalMilliseconds);
        json.WriteNumber("max_session_timeout", (long)options.MaxSessionTimeout.TotalMilliseconds);
        json.WriteNumber("server_id", options.Replica);
        json.WriteNumber("client_port_listen_backlog", Listening.Backlog);
    }

    public static void WriteEnvironment(Utf8JsonWriter json, CoordinationServer server)
    {
        foreach (string[] parts in EnvironmentOf(server))
            json.WriteString(parts[0], parts[1]);
    }

    /// <summary>The answer of envi about the system, which Java calls properties.</summary>
    public static void WriteProperties(Utf8JsonWriter json, CoordinationServer server)
    {
        foreach (string[] parts in EnvironmentOf(server).Where(static parts =>
            parts[0] is not ("zookeeper.version" or "host.name")))
            json.WriteString(parts[0], parts[1]);
    }

    // Each line of envi, without the title.
    private static IEnumerable<string[]> EnvironmentOf(CoordinationServer server) =>
        ServerReports.Environment(server).Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(1)
            .Select(static line => line.Split('=', 2));
}
