using System.Globalization;
using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Peers;

/// <summary>The common parts of a replica's connections.</summary>
/// <param name="Self">Returns the hello of this replica.</param>
/// <param name="Receiver">Gets the received messages.</param>
/// <param name="Dialled">
/// Called with the identity of a replica that has dialled, its address, and its certificate if it has one.
/// </param>
/// <param name="Security">Authenticates the connections.</param>
/// <param name="Time">The clock.</param>
/// <param name="Logger">The logger for lost and refused connections.</param>
internal sealed record PeerLinks(
    Func<PeerHello> Self,
    IPeerReceiver Receiver,
    Action<ReplicaIdentity, IPEndPoint, byte[]?> Dialled,
    PeerSecurity Security,
    TimeProvider Time,
    ILogger Logger)
{
    /// <summary>How long one side waits for the other before it closes the connection. Default: 2 s.</summary>
    public TimeSpan Patience { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>See <see cref="RaftReplicaOptions.Tick"/>.</summary>
    public required TimeSpan Tick { get; init; }

    /// <summary>See <see cref="RaftReplicaOptions.FindAddress"/>.</summary>
    public Func<byte, string?>? FindAddress { get; init; }

    /// <summary>The address that <see cref="RaftReplicaOptions.FindPeers"/> has last named; null for none.</summary>
    public Func<byte, string?> Discovered { get; init; } = static _ => null;

    /// <summary>
    /// Whether another replica than this one is the member with its number. Then its end says nothing about the member.
    /// </summary>
    public Func<ReplicaIdentity, bool> IsStranger { get; init; } = static _ => false;

    /// <summary>Called with the number of a replica and its resolved address, before it is dialled.</summary>
    public Action<byte, IPEndPoint>? Dialling { get; init; }

    /// <summary>Called with a replica without a cluster, and the address at which a link has reached it.</summary>
    public Action<ReplicaIdentity, string>? Reached { get; init; }

    /// <summary>
    /// Whether another link may dial the same replica. The replica then closes this link's connection, and refuses
    /// nothing by that.
    /// </summary>
    public bool HasRival { get; init; }

    /// <summary>The reason why a connection was closed, for the log.</summary>
    public string Describe(Exception error)
    {
        var code = (error as SocketException ?? error.InnerException as SocketException)?.SocketErrorCode;
        return code is SocketError.TimedOut or SocketError.WouldBlock
            ? string.Create(CultureInfo.InvariantCulture, $"it has not answered for {Patience.TotalSeconds} s")
            : error.Message.TrimEnd('.');
    }
}
