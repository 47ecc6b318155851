using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Coordination.Transports.Raft.Storage;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Authenticates the connections between replicas before anything else is read: first by TLS, if there are
/// certificates, then by <see cref="PeerHandshake"/>. Its methods block, so they run on the library's own threads.
/// </summary>
/// <param name="secret">The shared secret; empty for none.</param>
/// <param name="tls">The TLS options; null for no TLS.</param>
internal sealed class PeerSecurity(byte[] secret, PeerTlsOptions? tls)
{
    /// <summary>See <see cref="RaftReplicaOptions.AcceptedPeerSecret"/>; empty for none.</summary>
    public byte[] Accepted { get; init; } = [];

    /// <summary>Whether there is neither a secret nor TLS. Any program can then act as a replica.</summary>
    public bool IsNone => secret.Length == 0 && tls is null;

    /// <summary>Authenticates the dialled replica, and returns the stream to it.</summary>
    /// <param name="socket">The connected socket.</param>
    /// <param name="self">The hello of this replica.</param>
    /// <param name="peer">The number of the other replica.</param>
    /// <param name="address">The address of the other replica. The certificate must name its host.</param>
    /// <param name="isKnown">Whether a certificate need not name that host; null if each must.</param>
    /// <param name="isStranger">Whether the replica is a new one in place of the member; null to accept each.</param>
    /// <exception cref="IOException">
    /// The other side is not the expected replica, or one side could not authenticate itself.
    /// </exception>
    public Stream Dial(
        Socket socket, PeerHello self, byte peer, string address, Func<X509Certificate2, bool>? isKnown = null,
        Func<ReplicaIdentity, bool>? isStranger = null)
    {
        Stream stream = new PeerStream(socket);
        if (tls is not null)
            stream = Secure(stream, secured => secured.AuthenticateAsClient(OptionsFor(tls, address, isKnown)));
        try
        {
            ReplicaIdentity other = PeerHandshake.Dial(stream, self, peer, secret, Accepted).Replica;
            if (isStranger?.Invoke(other) == true)
                throw new IOException($"a new replica {peer} answers there, not the member with its directory");
            return stream;
        }
        catch (EndOfStreamException closed)
        {
            throw Refused(closed);
        }
    }

    /// <summary>Authenticates a replica that has dialled, and returns the stream from it.</summary>
    /// <exception cref="IOException">
    /// The other side is not a replica, or one side could not authenticate itself.
    /// </exception>
    public Stream Accept(Socket socket, PeerHello self, out PeerHello peer)
    {
        Stream stream = new NetworkStream(socket, ownsSocket: true);
        if (tls is not null)
            stream = Secure(stream, secured => secured.AuthenticateAsServer(OptionsFor(tls)));
        try
        {
            peer = PeerHandshake.Accept(stream, self, secret, Accepted);
            return stream;
        }
        catch (EndOfStreamException closed) when (tls is not null)
        {
            throw Refused(closed);
        }
    }

    /// <summary>The other side's certificate on a stream from <see cref="Accept"/>; null without TLS.</summary>
    public static byte[]? CertificateOf(Stream stream) => (stream as SslStream)?.RemoteCertificate?.GetRawCertData();

    // The TLS handshake may succeed on this side before the other side has checked the certificate. If the other side
    // rejects it, it only closes the connection.
    private IOException Refused(EndOfStreamException closed)
    {
        string doubt = tls is null ? "it uses TLS" : "it refuses the certificate or the secret";
        return new IOException(
            $"the other side closed the connection; perhaps it is a proxy or another replica, or {doubt}", closed);
    }

    private static SslClientAuthenticationOptions OptionsFor(
        PeerTlsOptions tls, string address, Func<X509Certificate2, bool>? isKnown)
    {
        SslClientAuthenticationOptions options = TlsHandshake.For(
            new TlsClientOptions
            {
                TargetHost = tls.TargetHost,
                Certificate = tls.Certificate,
                Authorities = tls.Authorities,
            },
            PeerAddress.HostOf(address));
        if (isKnown is null || tls.TargetHost is not null) // A common name is right at every address.
            return options;
        options.RemoteCertificateValidationCallback = (_, certificate, _, errors) =>
        {
            if (certificate is X509Certificate2 shown && isKnown(shown))
                errors &= ~SslPolicyErrors.RemoteCertificateNameMismatch;
            if (errors != SslPolicyErrors.None) // The result false would not name the fault.
                throw new AuthenticationException($"The remote certificate is invalid: {errors}");
            return true;
        };
        return options;
    }

    private static SslServerAuthenticationOptions OptionsFor(PeerTlsOptions tls)
    {
        SslServerAuthenticationOptions options = TlsHandshake.For(new TlsServerOptions
        {
            Certificate = tls.Certificate,
            ClientCertificates = ClientCertificateMode.Need,
            ClientAuthorities = tls.Authorities,
        });
        options.RemoteCertificateValidationCallback = null; // The default has the same rule and names the fault.
        return options;
    }

    // The application's code returns the certificates, and may throw any exception.
    private static SslStream Secure(Stream stream, Action<SslStream> shake)
    {
        var secured = new SslStream(stream);
        try
        {
            shake(secured);
            return secured;
        }
        catch (Exception error) when (error is not SocketException)
        {
            secured.Dispose();
            throw new IOException($"TLS failed: {error.Message}", error);
        }
    }
}
