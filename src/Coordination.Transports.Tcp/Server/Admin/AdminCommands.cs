using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Coordination.Ensemble;
using Coordination.Transports.Tcp.Server.FourLetterWords;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>
/// The commands of ZooKeeper's AdminServer (<c>Commands</c>). Each answers a JSON object with ZooKeeper's names.
/// </summary>
internal static class AdminCommands
{
    /// <summary>ZooKeeper's message while it has no quorum, or is starting.</summary>
    public const string NotServing = "This ZooKeeper instance is not currently serving requests";

    private const string SetTraceMask = "set_trace_mask";

    /// <summary>
    /// ZooKeeper's digests have versions above 0. Ours are made in another way, so they have version 0.
    /// </summary>
    private const int DigestVersion = 0;

    // The commands that ZooKeeper answers without an error while it serves no clients.
    private static readonly string[] AtAnyTime =
        ["environment", "get_trace_mask", "monitor", SetTraceMask, "system_properties", "zabstate"];

    private static readonly SortedDictionary<string, Action<Utf8JsonWriter, CoordinationServer>> All =
        new(StringComparer.Ordinal)
        {
            ["ruok"] = static (_, _) => { },
            ["is_read_only"] = static (json, server) =>
                json.WriteBoolean("read_only", server.Ensemble.IsReadOnly),
            ["server_stats"] = ServerJson.WriteStats,
            ["stats"] = static (json, server) =>
            {
                ServerJson.WriteStats(json, server);
                ConnectionJson.Write(json, server, isBrief: true);
            },
            ["connections"] = static (json, server) => ConnectionJson.Write(json, server, isBrief: false),
            ["monitor"] = static (json, server) => ServerJson.WriteMetrics(json, MonitorReport.Metrics(server)),
            ["configuration"] = ServerJson.WriteConfiguration,
            ["environment"] = ServerJson.WriteEnvironment,
            ["dirs"] = static (json, server) =>
            {
                json.WriteNumber("datadir_size", server.SnapshotsSize.Read());
                json.WriteNumber("logdir_size", server.LogSize.Read());
            },
            ["dump"] = SessionJson.WriteDump,
            ["watch_summary"] = static (json, server) =>
            {
                WatchSummary watches = server.Ensemble.Watches;
                json.WriteNumber("num_connections", watches.Connections);
                json.WriteNumber("num_paths", watches.Paths);
                json.WriteNumber("num_total_watches", watches.Watches);
            },
            ["watches"] = SessionJson.WriteWatches,
            ["watches_by_path"] = SessionJson.WriteWatchesByPath,
            ["stat_reset"] = static (_, server) => ServerReports.Reset(server),
            ["connection_stat_reset"] = static (_, server) => ConnectionReports.Reset(server),
            ["observer_connection_stat_reset"] = static (_, _) => { }, // There are no such counters.
            ["get_trace_mask"] = WriteTraceMask,
            [SetTraceMask] = WriteTraceMask,
            ["leader"] = MemberJson.WriteLeader,
            ["observers"] = MemberJson.WriteObservers,
            ["voting_view"] = MemberJson.WriteVotingView,
            ["zabstate"] = MemberJson.WriteState,
            ["system_properties"] = ServerJson.WriteProperties,
            ["initial_configuration"] = static (json, server) =>
                json.WriteString("initial_configuration", ServerReports.Configuration(server)),
            ["last_snapshot"] = static (json, server) =>
            {
                StoragePlaces? places = server.Ensemble.Places;
                json.WriteString("zxid", (places?.LastSnapshot() ?? -1).ToString("x", CultureInfo.InvariantCulture));
                json.WriteNumber("timestamp", StoredFiles.LastWriteIn(places?.Snapshots));
            },
            ["hash"] = static (json, server) =>
            {
                (Zxid zxid, UInt128 digest) = server.Ensemble.Position;
                json.WriteStartArray("digests");
                json.WriteStartObject();
                json.WriteNumber("zxid", zxid.Value);
                json.WriteNumber("digest_version", DigestVersion);
                json.WriteNumber("digest", ServerReports.Shorten(digest));
                json.WriteEndObject();
                json.WriteEndArray();
            },
        };

    // Short names of commands, as in ZooKeeper: four-letter words and others.
    private static readonly Dictionary<string, string> Short = new(StringComparer.Ordinal)
    {
        ["conf"] = "configuration",
        ["config"] = "configuration",
        ["cons"] = "connections",
        ["crst"] = "connection_stat_reset",
        ["env"] = "environment",
        ["envi"] = "environment",
        ["gtmk"] = "get_trace_mask",
        ["icfg"] = "initial_configuration",
        ["isro"] = "is_read_only",
        ["lead"] = "leader",
        ["lsnp"] = "last_snapshot",
        ["mntr"] = "monitor",
        ["obsr"] = "observers",
        ["orst"] = "observer_connection_stat_reset",
        ["rest"] = "restore",
        ["shed"] = "shed_connections",
        ["snap"] = "snapshot",
        ["srst"] = "stat_reset",
        ["srvr"] = "server_stats",
        ["stat"] = "stats",
        ["stmk"] = SetTraceMask,
        ["sysp"] = "system_properties",
        ["wchc"] = "watches",
        ["wchp"] = "watches_by_path",
        ["wchs"] = "watch_summary",
    };

    // The answers are for programs, and are never put into web pages.
    private static readonly JsonWriterOptions Format =
        new() { Indented = true, Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>Returns the full name of a command, which may have been asked for by its short name.</summary>
    public static string NameOf(string command) => Short.GetValueOrDefault(command, command);

    /// <summary>
    /// Runs a command and returns its JSON. As in ZooKeeper, an unknown command is an error in the JSON, but a success
    /// in HTTP. The same holds while the server serves no clients: then the JSON has an error and what the server
    /// knows.
    /// </summary>
    /// <param name="command">The command's name.</param>
    /// <param name="asked">The HTTP request, which has the arguments.</param>
    /// <param name="server">The server.</param>
    public static byte[] Run(string command, in HttpHead asked, CoordinationServer server)
    {
        string? error = All.ContainsKey(command) ? null : $"Unknown command: {command}";
        if (command == SetTraceMask)
            error = Trace(asked.Argument("traceMask"), server);
        if (error is not null)
            return Write(command, error, fields: null);
        bool isServing = server.Ensemble.Mode is not null || AtAnyTime.Contains(command);
        return Write(command, isServing ? null : NotServing, json => All[command](json, server));
    }

    /// <summary>Writes the JSON object that every command answers.</summary>
    /// <param name="command">Its name.</param>
    /// <param name="error">The error; null for none.</param>
    /// <param name="fields">Writes the other fields; null for none.</param>
    public static byte[] Write(string command, string? error, Action<Utf8JsonWriter>? fields)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer, Format))
        {
            json.WriteStartObject();
            fields?.Invoke(json);
            json.WriteString("command", command);
            json.WriteString("error", error);
            json.WriteEndObject();
        }

        return buffer.WrittenSpan.ToArray();
    }

    /// <summary>The page that lists the commands.</summary>
    public static string Index(string root)
    {
        var page = new StringBuilder();
        foreach (string command in All.Keys.Concat(GuardedCommands.Names).Order(StringComparer.Ordinal))
            page.Append("<a href=\"").Append(root).Append('/').Append(command).Append("\">").Append(command)
                .Append("</a>\n<br/>\n");
        return page.ToString();
    }

    private static void WriteTraceMask(Utf8JsonWriter json, CoordinationServer server) =>
        json.WriteNumber("tracemask", server.Ports.TraceMask);

    /// <summary>Sets the trace mask. Returns the error; null for none.</summary>
    private static string? Trace(string? mask, CoordinationServer server)
    {
        const string Wanted = "setTraceMask requires long traceMask argument";
        if (!long.TryParse(mask, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long number))
            return mask is null ? Wanted : $"{Wanted}, got {mask}";
        server.Ports.TraceMask = number;
        return null;
    }
}
