using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class ClientSocketTests
{
    private const int SmallBuffer = 8 * 1024;

    [Fact]
    public async Task A_write_that_the_other_end_does_not_take_ends_with_the_connection()
    {
        for (int i = 0; i < 20; i++)
            await WriteAndCloseAsync();
    }

    private static async Task WriteAndCloseAsync()
    {
        using var listener = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = SmallBuffer };
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { SendBufferSize = SmallBuffer };
        socket.Connect(listener.LocalEndPoint!); // Not null: it is bound.
        var client = new ClientSocket(socket);
        client.EndDialling();
        Task write = client.WriteAsync(new byte[1_000_000]).AsTask();

        await client.DisposeAsync();

        await Assert.ThrowsAnyAsync<Exception>(() => write);
    }
}
