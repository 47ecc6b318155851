using System.Net;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

internal static partial class PeerLog
{
    [LoggerMessage(
        EventIds.PeerConnected, LogLevel.Information, "Replica {Self} is connected to replica {Peer} at {Address}.")]
    public static partial void Connected(ILogger logger, byte self, byte peer, string address);

    [LoggerMessage(
        EventId = EventIds.PeerUnreachable,
        Message = "Replica {Self} cannot connect to replica {Peer} at {Address}, and tries again: {Reason}.")]
    public static partial void Unreachable(
        ILogger logger, LogLevel level, byte self, byte peer, string address, string reason);

    [LoggerMessage(
        EventId = EventIds.PeerRefused,
        Message = "Replica {Self} refused a connection from {Dialler} to its port for members: {Reason}.")]
    public static partial void Refused(ILogger logger, LogLevel level, byte self, string dialler, string reason);

    [LoggerMessage(
        EventIds.PeerNotAccepted, LogLevel.Warning, "Replica {Self} could not accept a peer's connection: {Reason}.")]
    public static partial void NotAccepted(ILogger logger, byte self, string reason);

    [LoggerMessage(
        EventId = EventIds.PeersUnauthenticated,
        Message = "Replica {Self} requires neither secret nor certificate: any program that reaches {Address} can act "
            + "as a member.")]
    public static partial void Unauthenticated(ILogger logger, LogLevel level, byte self, string address);

    [LoggerMessage(
        EventIds.PeerRolloutUnfinished,
        LogLevel.Warning,
        "Replica {Self} is in round {Round} of a rollout, so it still accepts members without that protection. Go on "
        + "with the next round when all members are in this one.")]
    public static partial void RollsOut(ILogger logger, byte self, PeerRollout round);

    [LoggerMessage(
        EventIds.CertificateExpires,
        LogLevel.Warning,
        "Replica {Self} may be unable to connect to the other members again: {Fault}.")]
    public static partial void Expires(ILogger logger, byte self, string fault);

    [LoggerMessage(
        EventIds.ListensEverywhere,
        LogLevel.Information,
        "Replica {Self} listens on all addresses, because {Address} {Reason}.")]
    public static partial void ListensEverywhere(ILogger logger, byte self, string address, string reason);

    [LoggerMessage(
        EventIds.ListensOnLoopback,
        LogLevel.Warning,
        "Replica {Self} listens only at {Resolved}, because {Address} means that on this machine. Other machines "
        + "cannot connect to it, and replica {Peer} is at {PeerAddress}. Correct the hosts file, or use IP addresses.")]
    public static partial void ListensOnLoopback(
        ILogger logger, byte self, IPAddress resolved, string address, byte peer, IPEndPoint peerAddress);

    [LoggerMessage(
        EventIds.SlowMessage,
        LogLevel.Warning,
        "Replica {Self} needed {TimeMs} ms to receive one message of {Bytes} bytes from replica {Peer}. Heartbeats "
        + "wait behind it, which can cause elections. If this repeats, raise Tick or use a faster network.")]
    public static partial void SlowMessage(ILogger logger, byte self, long timeMs, int bytes, byte peer);
}
