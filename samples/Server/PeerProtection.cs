using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;

namespace Coordination.Samples.Server;

/// <summary>The flags by which replicas authenticate each other.</summary>
/// <param name="logger">Gets a warning if a renewed certificate cannot be used.</param>
internal sealed class PeerProtection(ILogger logger)
{
    private const string TlsFlags = "--peer-tls-cert, --peer-tls-key and --peer-tls-ca";

    /// <summary>The path of the certificate.</summary>
    public string? Certificate { get; set; }

    /// <summary>The path of its private key.</summary>
    public string? Key { get; set; }

    public AuthorityFile? Authorities { get; set; }

    private bool HasTls => Certificate is not null || Key is not null || Authorities is not null;

    /// <summary>The round that a value of <c>--peer-rollout</c> names; null for none.</summary>
    public static PeerRollout? RolloutOf(string value) => value switch
    {
        "none" => PeerRollout.None,
        "accept-secret" => PeerRollout.AcceptSecret,
        "use-secret" => PeerRollout.UseSecret,
        "accept-tls" => PeerRollout.AcceptTls,
        "use-tls" => PeerRollout.UseTls,
        _ => null,
    };

    /// <summary>Sets the certificates, if there are any. Returns the fault; null if there is none.</summary>
    /// <param name="replica">The options; null without a directory.</param>
    /// <param name="isFilled">Whether the directory is filled before the replica starts.</param>
    public string? Finish(RaftReplicaOptions? replica, bool isFilled)
    {
        if (replica is not { Peers.Count: > 0 })
            return HasTls ? $"{TlsFlags} are of no use without --peers." : null;
        if (replica.PeerSecret is "")
            return "--peer-secret-file names an empty file.";
        if (HasTls && !TrySecure(replica))
            return $"{TlsFlags} are of use only together.";

        // The replica refuses this too, but only after the filling, which may take minutes. In a rollout it would
        // advise an option for which there is no flag.
        bool isRollout = replica.PeerRollout != PeerRollout.None;
        if (!(isFilled || isRollout) || !IsOpen(replica)
            || !replica.Peers.Any(peer => peer.Id == replica.Replica && IsBeyondLoopback(peer.Address)))
            return null;
        return "--peers puts this replica on a network, which needs --peer-secret-file or --peer-tls-cert."
            + (isRollout ? " The one that --peer-rollout names does not count." : "");
    }

    /// <summary>Whether neither a secret nor TLS is required. What is being rolled out does not count.</summary>
    private static bool IsOpen(RaftReplicaOptions replica) =>
        replica is { PeerSecret: null } or { PeerRollout: PeerRollout.AcceptSecret or PeerRollout.UseSecret }
        && replica is { PeerTls: null } or { PeerRollout: PeerRollout.AcceptTls or PeerRollout.UseTls };

    private static bool IsBeyondLoopback(string address)
    {
        string host = address[..Math.Max(0, address.LastIndexOf(':'))].Trim('[', ']');
        try
        {
            return host.Length > 0 && !IPAddress.IsLoopback(
                IPAddress.TryParse(host, out IPAddress? ip) ? ip : Dns.GetHostAddresses(host)[0]);
        }
        catch (Exception error) when (error is SocketException or ArgumentException)
        {
            return false; // The replica reports a wrong name.
        }
    }

    private bool TrySecure(RaftReplicaOptions replica)
    {
        if (Certificate is null || Key is null || Authorities?.Read is not { } readAuthorities)
            return false;
        var certificate = new PemCertificate(Certificate, Key, logger);
        replica.PeerTls = new PeerTlsOptions
        {
            Certificate = () => certificate.Current,
            Authorities = readAuthorities,
        };
        return true;
    }
}
