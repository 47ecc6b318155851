using System.Net;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Balancing;

public sealed partial class TcpBalancer
{
    private static partial class Log
    {
        [LoggerMessage(BalancerEventIds.WaitsForInstances, LogLevel.Information,
            "The balancer on {EndPoint} waits for the instances of {Service}. It refuses clients until it knows "
            + "the instances and has checked each.")]
        public static partial void WaitsForInstances(ILogger logger, IPEndPoint endPoint, string service);

        [LoggerMessage(BalancerEventIds.Listening, LogLevel.Information, "The balancer listens on {EndPoint}.")]
        public static partial void Listening(ILogger logger, IPEndPoint endPoint);

        [LoggerMessage(BalancerEventIds.Stopped, LogLevel.Information, "The balancer on {EndPoint} has stopped.")]
        public static partial void Stopped(ILogger logger, IPEndPoint endPoint);

        [LoggerMessage(BalancerEventIds.AcceptFailed, LogLevel.Error,
            "A client cannot be accepted. The balancer tries again in {DelayMs} ms. {Reason}")]
        public static partial void AcceptFailed(ILogger logger, Exception? error, double delayMs, string reason);

        [LoggerMessage(BalancerEventIds.NotServed, LogLevel.Debug,
            "No server has taken a connection. It was reset.")]
        public static partial void NotServed(ILogger logger);

        [LoggerMessage(BalancerEventIds.ConnectionFailed, LogLevel.Error,
            "A connection has failed by an unexpected error.")]
        public static partial void ConnectionFailed(ILogger logger, Exception error);

        [LoggerMessage(BalancerEventIds.ServerUp, LogLevel.Information, "The server {Server} can serve.")]
        public static partial void ServerUp(ILogger logger, string server);

        [LoggerMessage(BalancerEventIds.ServerDown, LogLevel.Warning,
            "The server {Server} gets no new connections, because its check fails: {Reason}")]
        public static partial void ServerDown(ILogger logger, string server, string? reason);

        [LoggerMessage(BalancerEventIds.QuorumMet, LogLevel.Information,
            "The servers that can serve have the quorum of {Quorum}.")]
        public static partial void QuorumMet(ILogger logger, int quorum);

        [LoggerMessage(BalancerEventIds.QuorumLost, LogLevel.Warning,
            "The servers that can serve are below the quorum of {Quorum}.")]
        public static partial void QuorumLost(ILogger logger, int quorum);
    }
}
