using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Coordination.Transports.Raft.Storage;
using Coordination.Transports.Tcp.Tls;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Authenticates the connections between replicas before anything else is read: first by TLS, if there are
/// certificates, then by <see cref="PeerHandshake"/>. Its methods block, so they run on the library's own threads.
/// </summary>
internal sealed class PeerSecurity
{
    private readonly byte[] _secret; // The key of the own proofs; empty for none.
    private readonly byte[]? _accepted; // A second key of the others' proofs. If it is empty, they need no secret.
    private readonly PeerTlsOptions? _dialling;
    private readonly bool _acceptsPlain;

    public PeerSecurity(RaftReplicaOptions options)
    {
        byte[] secret = Encoding.UTF8.GetBytes(options.PeerSecret ?? "");
        (_secret, _accepted) = options switch
        {
            { PeerRollout: PeerRollout.AcceptSecret } => ([], secret),
            { PeerRollout: PeerRollout.UseSecret } => (secret, []),
            { AcceptedPeerSecret: { Length: > 0 } second } => (secret, Encoding.UTF8.GetBytes(second)),
            _ => (secret, (byte[]?)null),
        };
        Tls = options.PeerTls is { } tls ? LimitWaitsFor(tls, options.TimeProvider) : null;
        _dialling = options.PeerRollout == PeerRollout.AcceptTls ? null : Tls;
        _acceptsPlain = options is { PeerTls: null } or { PeerRollout: PeerRollout.AcceptTls or PeerRollout.UseTls };
    }

    /// <summary>The options of TLS, whose functions throw if they hang; null without TLS.</summary>
    public PeerTlsOptions? Tls { get; }

    /// <summary>Whether neither a secret nor TLS is required. Any program can then act as a replica.</summary>
    public bool IsNone => _acceptsPlain && (_secret is [] || _accepted is []);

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
        if (_dialling is { } tls)
            stream = Secure(stream, secured => secured.AuthenticateAsClient(OptionsFor(tls, address, isKnown)));
        try
        {
            ReplicaIdentity other = PeerHandshake.Dial(stream, self, peer, _secret, _accepted).Replica;
            if (isStranger?.Invoke(other) == true)
                throw new IOException($"a new replica {peer} answers there, not the member with its directory");
            return stream;
        }
        catch (EndOfStreamException closed)
        {
            throw Refused(closed, stream);
        }
    }

    /// <summary>Authenticates a replica that has dialled, and returns the stream from it.</summary>
    /// <exception cref="IOException">
    /// The other side is not a replica, or one side could not authenticate itself.
    /// </exception>
    public Stream Accept(Socket socket, PeerHello self, out PeerHello peer)
    {
        Stream stream = new NetworkStream(socket, ownsSocket: true);
        if (Tls is { } tls && (!_acceptsPlain || BeginsWithTls(socket)))
            stream = Secure(stream, secured => secured.AuthenticateAsServer(OptionsFor(tls)));
        try
        {
            peer = PeerHandshake.Accept(stream, self, _secret, _accepted);
            return stream;
        }
        catch (EndOfStreamException closed) when (stream is SslStream)
        {
            throw Refused(closed, stream);
        }
    }

    /// <summary>The other side's certificate on a stream from <see cref="Accept"/>; null without TLS.</summary>
    public static byte[]? CertificateOf(Stream stream) => (stream as SslStream)?.RemoteCertificate?.GetRawCertData();

    private static PeerTlsOptions LimitWaitsFor(PeerTlsOptions tls, TimeProvider time) => new()
    {
        Certificate = new SharedCall<X509Certificate2>(
            "PeerTls.Certificate", tls.Certificate, PeerOutage.Patience, time).Invoke,
        Authorities = new SharedCall<X509Certificate2Collection>(
            "PeerTls.Authorities", tls.Authorities, PeerOutage.Patience, time).Invoke,
        TargetHost = tls.TargetHost,
    };

    private static bool BeginsWithTls(Socket socket)
    {
        Span<byte> first = stackalloc byte[1];
        return socket.Receive(first, SocketFlags.Peek) > 0 && first[0] == PeerHandshake.TlsHandshakeRecord;
    }

    // The TLS handshake may succeed on this side before the other side has checked the certificate. If the other side
    // rejects it, it only closes the connection.
    private static IOException Refused(EndOfStreamException closed, Stream stream)
    {
        string doubt = stream is SslStream ? "it refuses the certificate or the secret" : "it uses TLS";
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
        if (isKnown is null || !string.IsNullOrWhiteSpace(tls.TargetHost)) // A common name fits every address.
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
