using System.Net.Security;
using System.Net.Sockets;

namespace Coordination.Recipes.VirtualIp.Tracking;

/// <summary>A port that completes a TLS handshake with a valid certificate.</summary>
public sealed class TlsCheck : TrackedCheck
{
    private readonly string _host;
    private readonly int _port;

    /// <param name="host">The name or the address of the host.</param>
    /// <param name="port">The port, from 1 to 65,535.</param>
    public TlsCheck(string host, int port)
        : base($"tls {host}:{port}")
    {
        ArgumentException.ThrowIfNullOrEmpty(host);
        ArgumentOutOfRangeException.ThrowIfLessThan(port, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(port, ushort.MaxValue);
        _host = host;
        _port = port;
    }

    /// <summary>
    /// The options of the handshake, for example the name in the certificate or the trusted authorities. Default: null,
    /// for a certificate of the host that this machine trusts. Options are used as they are: set their
    /// <see cref="SslClientAuthenticationOptions.TargetHost"/> too.
    /// </summary>
    public SslClientAuthenticationOptions? Handshake { get; set; }

    /// <inheritdoc />
    public override async ValueTask<CheckResult> CheckAsync(CancellationToken cancellationToken)
    {
        using var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(_host, _port, cancellationToken).ConfigureAwait(false);
        var stream = new SslStream(new NetworkStream(socket));
        await using (stream.ConfigureAwait(false))
        {
            SslClientAuthenticationOptions handshake =
                Handshake ?? new SslClientAuthenticationOptions { TargetHost = _host };
            await stream.AuthenticateAsClientAsync(handshake, cancellationToken).ConfigureAwait(false);
        }

        return CheckResult.Up;
    }
}
