using Coordination.Requests;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Tcp.Server;

internal sealed partial class ServerConnectionRequests
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.LongAnswer,
            LogLevel.Warning,
            "The server refused a {Operation} of a third-party client, as {Reason} (MaxAnswerBytes). Earlier refusals "
            + "that were not logged: {Omitted}.")]
        public static partial void LongAnswer(ILogger logger, OpCode operation, string reason, long omitted);
    }
}
