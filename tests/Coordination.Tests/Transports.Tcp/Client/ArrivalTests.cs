using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Tcp.Client;
using Coordination.Transports.Tcp.Client.Polling;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>A client's socket notices all that arrives, with the poller and with .NET's own way to wait.</summary>
public sealed class ArrivalTests : IAsyncDisposable
{
    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    // A test ends on the poller's thread, and the next one may block.
    public async ValueTask DisposeAsync() => await Task.Yield();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_end_is_read_if_it_arrives_together_with_the_last_bytes(bool isPolled)
    {
        for (int i = 0; i < 100; i++)
        {
            (ClientSocket client, Socket server) = Connect(isPolled);
            await using (client)
            {
                Task<long> reading = CountToEndAsync(client, roomBytes: 100);
                server.Send(new byte[3]);
                server.Dispose();

                Assert.Equal(3, await reading.WaitAsync(Stop));
            }
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task More_is_read_than_one_thread_reads_in_a_row(bool isPolled)
    {
        (ClientSocket client, Socket server) = Connect(isPolled);
        await using (client)
        using (server)
        {
            byte[] room = new byte[10];
            Task reading = client.ReadExactlyAsync(room, Stop).AsTask();
            server.Send(new byte[room.Length + 10_000]);
            await reading.WaitAsync(Stop);

            // Nothing more arrives that could wake a reader.
            Task<long> rest = CountToEndAsync(client, room.Length, mostBytes: 10_000);

            Assert.Equal(10_000, await rest.WaitAsync(Stop));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_waiting_read_ends_when_the_socket_is_disposed(bool isPolled)
    {
        for (int i = 0; i < 100; i++)
        {
            (ClientSocket client, Socket server) = Connect(isPolled);
            using (server)
            {
                Task<long> reading = CountToEndAsync(client, roomBytes: 100);
                if (i % 2 == 0)
                    client.Pump(); // It waits for an arrival then.
                await client.DisposeAsync();

                Exception? error = await Record.ExceptionAsync(() => reading.WaitAsync(Stop));
                // A receive that is under way sees an ordinary end.
                Assert.True(error is null or ObjectDisposedException or IOException, $"{error}");
            }
        }
    }

    private static (ClientSocket Client, Socket Server) Connect(bool isPolled)
    {
        using var listener = new Socket(SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        socket.Connect(listener.LocalEndPoint!); // Not null: it is bound.
        var client = new ClientSocket(socket, isPolled ? ArrivalPoller.Find() : null);
        client.EndDialling();
        client.Serve();
        return (client, listener.Accept());
    }

    private static async Task<long> CountToEndAsync(ClientSocket client, int roomBytes, long mostBytes = long.MaxValue)
    {
        byte[] room = new byte[roomBytes];
        long bytes = 0;
        while (bytes < mostBytes && await client.ReadAsync(room, Stop).ConfigureAwait(false) is > 0 and var count)
            bytes += count;
        return bytes;
    }
}
