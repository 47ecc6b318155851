using System.Net;
using System.Text;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>Finds the answer to an HTTP request.</summary>
internal sealed class AdminRoutes(CoordinationServer server)
{
    private const string Commands = "/commands";

    // Only requests with these host names are answered, so that no web page can send requests under a name of its own.
    private static readonly string[] Names = ["", "127.0.0.1", "localhost"];

    private readonly GuardedCommands _guarded = new(server);
    private readonly PrometheusText _metrics = new(server);

    public HttpAnswer Answer(HttpRequest? asked)
    {
        if (asked is not { } request)
            return HttpAnswer.Text(HttpStatusCode.BadRequest, "This is not an HTTP request.\n");
        HttpHead head = request.Head;
        if (!Names.Contains(head.Host, StringComparer.OrdinalIgnoreCase))
            return HttpAnswer.Text(HttpStatusCode.MisdirectedRequest, "Ask for 127.0.0.1 or localhost.\n");
        bool isCommand = head.Path.StartsWith($"{Commands}/", StringComparison.Ordinal);
        string command = isCommand ? AdminCommands.NameOf(head.Path[(Commands.Length + 1)..]) : "";
        if (GuardedCommands.Names.Contains(command))
            return _guarded.Run(command, request);
        if (head.Method is not ("GET" or "HEAD"))
            return HttpAnswer.Text(HttpStatusCode.MethodNotAllowed, "Only GET and HEAD are answered.\n");

        if (head.Path == "/metrics")
            return HttpAnswer.Text(HttpStatusCode.OK, _metrics.Make());
        if (head.Path == Commands)
            return Page(AdminCommands.Index(Commands));
        return isCommand
            ? HttpAnswer.Json(HttpStatusCode.OK, AdminCommands.Run(command, head, server))
            : HttpAnswer.Text(HttpStatusCode.NotFound, "There are /metrics and /commands.\n");
    }

    private static HttpAnswer Page(string html) =>
        new(HttpStatusCode.OK, "text/html; charset=utf-8", Encoding.UTF8.GetBytes(html));
}
