using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing.Relaying;

namespace Coordination.Tests.VirtualIp.Balancing.Relaying;

public sealed class RelayTests
{
    private const int SmallBuffer = 8 * 1024;
    private const int Length = 100_000;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_connection_whose_reader_is_slow_is_not_idle_until_the_reader_stops()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        (Socket client, Socket reader) = await ConnectAsync();
        (Socket server, Socket writer) = await ConnectAsync();
        var relay = new Relay(client, server, new RelayBuffers(Length), TimeProvider.System);
        Task running = relay.RunAsync();
        Assert.False(relay.StillDelivers());
        Task<int> writing = writer.SendAsync(new byte[Length], SocketFlags.None, Stop).AsTask();

        await UntilAsync(relay.StillDelivers);
        await UntilAsync(() => !relay.StillDelivers()); // The reader has taken nothing, and its buffer is full.
        await reader.ReadAsync(Length / 4);
        await UntilAsync(relay.StillDelivers);

        await reader.ReadAsync(Length - (Length / 4));
        Assert.Equal(Length, await writing);
        relay.Abort();
        await running;
        reader.Dispose();
        writer.Dispose();
    }

    private static async Task UntilAsync(Func<bool> isReached)
    {
        while (!isReached())
        {
            Stop.ThrowIfCancellationRequested();
            await Task.Yield();
        }
    }

    /// <summary>Connects two sockets with small buffers.</summary>
    private static async Task<(Socket Near, Socket Far)> ConnectAsync()
    {
        using var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            ReceiveBufferSize = SmallBuffer,
        };
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        var near = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
        {
            SendBufferSize = SmallBuffer,
            NoDelay = true,
        };
        await near.ConnectAsync(listener.LocalEndPoint!, Stop); // Not null: it is bound.
        return (near, await listener.AcceptAsync(Stop));
    }
}
