using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json;
using Coordination.Ensemble;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>
/// The commands of ZooKeeper's AdminServer that need credentials, as they concern a server as a whole. A request has
/// them in its head, as <c>Authorization: digest user:password</c>. They must have every permission on the root.
/// </summary>
internal sealed partial class GuardedCommands(CoordinationServer server)
{
    private const string Restore = "restore";
    private const string Shed = "shed_connections";
    private const string Snapshot = "snapshot";
    private const string Percentage = "percentage";

    // Only this machine reaches the port.
    private static readonly ConnectionOrigin Origin =
        PeerOrigin.Of(new IPEndPoint(IPAddress.Loopback, 0), stream: null, WireDialect.Apache);

    private readonly CommandRate _rate =
        new(server.Options.TimeProvider, server.Options.SnapshotCommandInterval);

    /// <summary>The names of these commands.</summary>
    public static IReadOnlyList<string> Names { get; } = [Restore, Shed, Snapshot];

    /// <summary>Runs a command if its credentials allow it. Nothing is done before they are checked.</summary>
    public HttpAnswer Run(string command, in HttpRequest request)
    {
        if (request.Head.Method is not ("GET" or "POST"))
            return Refuse(command, HttpStatusCode.MethodNotAllowed, "Only GET and POST are answered");
        if (server.Ensemble.Mode is null)
            return Refuse(command, HttpStatusCode.ServiceUnavailable, AdminCommands.NotServing);
        if (request.Head.Authorization is not { } authorization)
            return Refuse(command, HttpStatusCode.Unauthorized, "Auth info is missing for the command");
        string[] parts = authorization.Split(' ', 2);
        byte[] credentials = Encoding.Latin1.GetBytes(parts.Length == 1 ? "" : parts[1]); // The bytes as they came.
        return server.Ensemble.Authorize(new AuthRequest(parts[0], credentials), Origin) switch
        {
            ErrorCode.Ok => RunAllowed(command, request),
            ErrorCode.NoAuth => Refuse(command, HttpStatusCode.Forbidden, "Not authorized"),
            _ => Refuse(command, HttpStatusCode.Unauthorized, "Not authenticated"),
        };
    }

    private static HttpAnswer Refuse(string command, HttpStatusCode status, string error) =>
        HttpAnswer.Json(status, AdminCommands.Write(command, error, fields: null));

    private HttpAnswer RunAllowed(string command, in HttpRequest request) => command switch
    {
        Snapshot => TakeSnapshot(request.Head.Argument("streaming")),
        Shed => ShedConnections(FindPercentage(request)),
        _ => Refuse(
            command,
            HttpStatusCode.ServiceUnavailable,
            "This server cannot restore a snapshot while it runs. Fill an empty directory from it by "
            + "RaftReplica.RestoreAsync, and start a server there"),
    };

    private HttpAnswer TakeSnapshot(string? streaming)
    {
        if (!server.Options.AllowSnapshotCommand)
        {
            return Refuse(
                Snapshot,
                HttpStatusCode.ServiceUnavailable,
                "The command is disabled. The server's option AllowSnapshotCommand enables it");
        }

        if (streaming is not null && !streaming.Equals("true", StringComparison.OrdinalIgnoreCase))
        {
            return Refuse(
                Snapshot,
                HttpStatusCode.ServiceUnavailable,
                "This server keeps no snapshot for others on its disk. Ask with streaming=true, and keep the answer");
        }

        if (server.Ensemble.IsReadOnly)
            return Refuse(Snapshot, HttpStatusCode.ServiceUnavailable, "This server is read-only; its data may be old");

        if (!_rate.TryBegin())
        {
            return Refuse(Snapshot, HttpStatusCode.TooManyRequests, string.Create(
                CultureInfo.InvariantCulture,
                $"Snapshots are sent one at a time, and at most one in {server.Options.SnapshotCommandInterval}"));
        }

        SnapshotBody snapshot = Capture();
        Log.SnapshotSent(server.Logger, snapshot.Length, snapshot.Zxid.Value);
        return new HttpAnswer(HttpStatusCode.OK, "application/octet-stream", [], snapshot);
    }

    private SnapshotBody Capture()
    {
        try
        {
            return new SnapshotBody(server.Ensemble.Capture(), _rate.End);
        }
        catch
        {
            _rate.End(); // Otherwise no other snapshot could be taken.
            throw;
        }
    }

    private HttpAnswer ShedConnections(int? asked)
    {
        if (asked is not { } percentage || percentage is < 0 or > 100)
            return Refuse(Shed, HttpStatusCode.BadRequest, "shed_connections requires a percentage from 0 to 100");
        int clients = Shedding.Run(server, percentage);
        Log.ClientsShed(server.Logger, clients, percentage);
        return HttpAnswer.Json(HttpStatusCode.OK, AdminCommands.Write(Shed, error: null, json =>
        {
            json.WriteNumber("connections_shed", clients);
            json.WriteNumber("percentage_requested", percentage);
        }));
    }

    /// <summary>ZooKeeper takes a JSON object; an argument of the query is shorter to type.</summary>
    private static int? FindPercentage(in HttpRequest request)
    {
        if (request.Head.Argument(Percentage) is { } text)
            return int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out int typed) ? typed : null;
        try
        {
            using JsonDocument body = JsonDocument.Parse(request.Body);
            if (body.RootElement.ValueKind != JsonValueKind.Object
                || !body.RootElement.TryGetProperty(Percentage, out JsonElement value)
                || value.ValueKind != JsonValueKind.Number)
                return null;
            return value.TryGetInt32(out int number) ? number : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
