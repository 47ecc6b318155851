using System.Globalization;

namespace Coordination.Recipes.VirtualIp.Balancing;

/// <summary>A server that serves the clients of a <see cref="TcpBalancer"/>.</summary>
/// <param name="Host">The name or the address of the host. A name is looked up for each connection.</param>
/// <param name="Port">The port, from 1 to 65,535.</param>
public sealed record RealServer(string Host, int Port)
{
    /// <summary>The greatest <see cref="Weight"/>.</summary>
    public const int MaxWeight = 1_000_000;

    /// <summary>
    /// The share of the clients that the server gets, from 0 to <see cref="MaxWeight"/>. With 0 the server drains: its
    /// connections go on, and it gets no new ones. Default: 1.
    /// </summary>
    public int Weight { get; init; } = 1;

    /// <summary>The connections that the server gets at the same time, from 1. Default: no limit.</summary>
    public int MaxConnections { get; init; } = int.MaxValue;

    /// <summary>
    /// Whether the server gets a client only if no other server can serve, or the attempts to connect to the others
    /// have failed. It does not stand in for a full server. Default: false.
    /// </summary>
    public bool IsReserve { get; init; }

    /// <summary>Reads <c>host:port</c>. An IPv6 address stands in brackets: <c>[2001:db8::1]:80</c>.</summary>
    /// <exception cref="FormatException">The text has another form.</exception>
    public static RealServer Parse(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        int colon = text.LastIndexOf(':');
        string host = text[..Math.Max(colon, 0)];
        if (host is ['[', .., ']'])
            host = host[1..^1];
        else if (host.Contains(':', StringComparison.Ordinal))
            host = "";
        if (host.Length > 0
            && int.TryParse(text.AsSpan(colon + 1), NumberStyles.None, CultureInfo.InvariantCulture, out int port)
            && port is >= 1 and <= ushort.MaxValue)
            return new RealServer(host, port);
        throw new FormatException($"'{text}' is no server such as 10.0.0.11:8080 or [2001:db8::11]:8080.");
    }

    /// <summary>The server as <see cref="Parse"/> reads it, without its other properties.</summary>
    public override string ToString() =>
        Host.Contains(':', StringComparison.Ordinal) ? $"[{Host}]:{Port}" : $"{Host}:{Port}";
}
