using System.Net;
using Coordination.Protocol;
using Coordination.Requests;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Tcp.Server;

internal sealed partial class FrameIntake
{
    private static partial class Log
    {
        [LoggerMessage(
            EventIds.MalformedFrame,
            LogLevel.Warning,
            "The server disconnects the client at {Peer}, which sent a frame of {Length} bytes: a frame has from 0 to "
            + "{Most}. Earlier ones that were not logged: {Omitted}.")]
        public static partial void MalformedFrame(ILogger logger, IPEndPoint? peer, int length, int most, long omitted);

        [LoggerMessage(
            EventIds.MalformedRequest,
            LogLevel.Debug,
            "The client at {Peer} sent a request ({Operation}) that cannot be read: {Fault}.")]
        public static partial void MalformedRequest(
            ILogger logger, IPEndPoint? peer, OpCode operation, DecodeFault fault);
    }
}
