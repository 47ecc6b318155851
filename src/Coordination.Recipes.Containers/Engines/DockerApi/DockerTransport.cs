using System.Net;
using System.Net.Sockets;
using Coordination.Internal;
using Docker.DotNet.Handler.Abstractions;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Containers.Engines.DockerApi;

/// <summary>
/// The connections to one engine, shared by the Docker library and the event stream. Their number has no limit, because
/// each wait for the end of a container occupies one.
/// </summary>
internal sealed class DockerTransport : IDockerHandlerFactory<SocketsHttpHandler>
{
    // The engine answers a request for any host.
    private static readonly Uri AnyHost = new("http://engine/");

    /// <exception cref="ArgumentException">The address has an unknown scheme.</exception>
    public DockerTransport(DockerEngineOptions options)
    {
        Uri endpoint = options.Endpoint;
        Handler = new SocketsHttpHandler
        {
            UseProxy = false,
            ConnectTimeout = options.RequestTimeout,
            MaxResponseDrainSize = 0, // An event stream that is disposed never ends by itself.
        };
        Address = endpoint.Scheme switch
        {
            "unix" => AnyHost,
            "tcp" or "http" => WithScheme(endpoint, options.Tls is null ? Uri.UriSchemeHttp : Uri.UriSchemeHttps),
            "https" => WithScheme(endpoint, Uri.UriSchemeHttps),
            _ => throw new ArgumentException(
                $"The address of the engine is '{endpoint}'; it must begin with unix:, tcp:, http: or https:.",
                nameof(options)),
        };
        Handler.ConnectCallback = endpoint.Scheme == "unix"
            ? (_, cancellationToken) => ConnectAsync(endpoint.LocalPath, cancellationToken)
            : static (context, cancellationToken) => ConnectAsync(context.DnsEndPoint, cancellationToken);
        if (options.Tls is { } tls)
            Handler.SslOptions = tls;
    }

    public SocketsHttpHandler Handler { get; }

    public Uri Address { get; }

    public ResolvedTransport CreateHandler(ResolvedClientOptions clientOptions, ILogger logger) =>
        new(Handler, Address);

    public ResolvedTransport CreateHandler(
        SocketsHttpHandler transportOptions, ResolvedClientOptions clientOptions, ILogger logger) =>
        new(transportOptions, Address);

    public Task<WriteClosableStream> HijackStreamAsync(HttpContent content) =>
        throw new NotSupportedException("This transport does not attach to the input of a container.");

    /// <summary>
    /// Connects over TCP. A stop or a pull has no time-out, so the connection itself has to notice that the machine of
    /// the engine has vanished.
    /// </summary>
    public static async ValueTask<Stream> ConnectAsync(DnsEndPoint engine, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            KeepAlive.TurnOn(socket);
            await socket.ConnectAsync(engine, cancellationToken).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static async ValueTask<Stream> ConnectAsync(string path, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancellationToken).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch (SocketException refused)
        {
            socket.Dispose();

            // The message of the system does not name the socket, and calls a missing one an address.
            bool isMissing = refused.SocketErrorCode == SocketError.AddressNotAvailable;
            throw new IOException($"{path}: {(isMissing ? "There is no such socket" : refused.Message)}", refused);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private static Uri WithScheme(Uri endpoint, string scheme) => new($"{scheme}://{endpoint.Authority}/");
}
