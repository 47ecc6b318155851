using System.Security.Cryptography.X509Certificates;

namespace Coordination.Transports.Raft;

/// <summary>
/// Encrypts the connections between the members of a cluster, and authenticates each member by its certificate. Any
/// program with a certificate of the <see cref="Authorities"/> counts as a member, so these must issue certificates to
/// members alone.
/// </summary>
/// <example><code>
/// replica.PeerTls = new PeerTlsOptions
/// {
///     Certificate = () => certificate.Current,
///     Authorities = readAuthorities,
/// };
/// </code></example>
public sealed class PeerTlsOptions
{
    // Neither function is a C# "required" member: the generated binder of configurations would not compile.

    /// <summary>
    /// Returns this member's certificate with its private key; required. It is called at every handshake, so a renewed
    /// certificate takes effect by itself: see <see cref="Tcp.Tls.PemCertificate"/>. It is also called every five
    /// minutes, to warn of a wrong chain or a near expiry. The member uses it both as a client and as a server. A
    /// handshake waits 10 s for it. If calls hang, the pause before the next one doubles each time. The function must
    /// be thread-safe.
    /// </summary>
    public Func<X509Certificate2> Certificate { get; init; } = null!; // Not null after the options are validated.

    /// <summary>
    /// Returns the authorities that issue the members' certificates; required. They must include the self-signed root.
    /// It is called like <see cref="Certificate"/>. <see cref="Tcp.Tls.PemCertificate.ReadAuthorities"/> reads them
    /// from a file.
    /// </summary>
    public Func<X509Certificate2Collection> Authorities { get; init; } = null!; // Not null, as above.

    /// <summary>
    /// The host name in the certificates of all other members. Default: null, the host of each member's address.
    /// </summary>
    public string? TargetHost { get; init; }
}
