using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Tcp.Server.Polling;
using Coordination.Work;

namespace Coordination.Tests.Transports.Tcp.Server.Polling;

public sealed class PolledSocketTests : IAsyncDisposable
{
    private readonly Socket _client;
    private readonly Socket _server;
    private readonly PolledSocket _polled;

    public PolledSocketTests()
    {
        (_client, _server) = Connect();
        _polled = SocketPoller.Poll(_server);
    }

    public async ValueTask DisposeAsync()
    {
        _client.Dispose();
        _server.Dispose();
        _polled.Forget();
        await Task.Yield(); // A test ends on the poller's thread, and the next one may block.
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(100, 7)]
    [InlineData(7, 100)]
    [InlineData(40_000, 1_000)]
    public async Task Everything_arrives_in_order_and_then_the_end(int pieceBytes, int roomBytes)
    {
        byte[] sent = new byte[100 * pieceBytes];
        new Random(1).NextBytes(sent);
        Task sending = Task.Run(() =>
        {
            for (int at = 0; at < sent.Length; at += pieceBytes)
                _client.Send(sent, at, pieceBytes, SocketFlags.None);
            _client.Shutdown(SocketShutdown.Send);
        });

        using var received = new MemoryStream();
        byte[] room = new byte[roomBytes];
        while (await _polled.ReceiveAsync(room) is > 0 and var count)
            received.Write(room, 0, count);

        await sending;
        Assert.Equal(sent, received.ToArray());
        Assert.Equal(0, await _polled.ReceiveAsync(room));
    }

    [Fact]
    public async Task A_receive_that_ends_while_it_is_being_awaited_continues_on_the_poller()
    {
        var hasEnded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var continued = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        _polled.Yield();
        ValueTask<int> receiving = _polled.ReceiveAsync(Memory<byte>.Empty); // The poller ends it in its next item.
        _polled.Scheduler.Post(new ActionWorkItem(hasEnded.SetResult));
        await hasEnded.Task;
        Assert.True(receiving.IsCompleted);

        receiving.GetAwaiter()
            .UnsafeOnCompleted(() => continued.SetResult(((SocketPoller)_polled.Scheduler).IsCurrent));

        Assert.True(await continued.Task);
    }

    [Fact]
    public async Task A_socket_that_has_more_lets_the_fast_lane_go_first()
    {
        _client.Send([1, 2]);
        byte[] room = new byte[1];
        Assert.Equal(1, await _polled.ReceiveAsync(room));

        (bool IsRequestThread, bool HasWaited) seen = await ReceiveBehindWorkAsync();

        Assert.Equal(RequestThreads.HasOne, seen.IsRequestThread);
        Assert.True(seen.HasWaited || !seen.IsRequestThread);
        Assert.Equal([2], room);

        async Task<(bool, bool)> ReceiveBehindWorkAsync()
        {
            await new LaterTurn(_polled.Scheduler);
            IWorkScheduler? thread = RequestThread.Current;
            thread?.Post(static () => { });
            ValueTask<int> receiving = _polled.ReceiveAsync(room);
            bool hasWaited = !receiving.IsCompleted;
            await receiving;
            return (thread is not null, hasWaited);
        }
    }

    [Fact]
    public async Task Without_room_it_waits_and_receives_nothing()
    {
        ValueTask<int> waiting = _polled.ReceiveAsync(Memory<byte>.Empty);
        Assert.False(waiting.IsCompleted);
        _client.Send([1, 2]);
        Assert.Equal(0, await waiting);

        byte[] room = new byte[8];
        Assert.Equal(2, await _polled.ReceiveAsync(room));
        Assert.Equal([1, 2], room[..2]);
    }

    [Fact]
    public async Task It_goes_on_after_it_has_let_others_run()
    {
        byte[] room = new byte[1];
        _client.Send([1, 2, 3]);
        for (byte next = 1; next <= 3; next++)
        {
            Assert.Equal(1, await _polled.ReceiveAsync(room));
            Assert.Equal(next, room[0]);
            _polled.Yield();
        }
    }

    [Fact]
    public async Task Who_always_has_something_to_receive_keeps_nobody_waiting()
    {
        using var done = new CancellationTokenSource();
        Task[] busy = [.. Enumerable.Range(0, Environment.ProcessorCount).Select(_ => ReceiveTheEndAsync(done.Token))];

        ValueTask<int> waiting = _polled.ReceiveAsync(new byte[1]);
        _client.Send([1]);

        Assert.Equal(1, await waiting);
        done.Cancel();
        await Task.WhenAll(busy);
    }

    [Fact]
    public async Task Whoever_finds_no_room_to_send_is_told_when_there_is_some()
    {
        byte[] block = new byte[100_000];
        int sent = 0;
        Task hasRoom;
        SocketError error;
        do
        {
            hasRoom = _polled.WaitForRoomAsync();
            sent += _server.Send(block, 0, block.Length, SocketFlags.None, out error);
        }
        while (error == SocketError.Success);

        Assert.Equal(SocketError.WouldBlock, error);
        Task reading = Task.Run(() =>
        {
            for (int left = sent; left > 0;)
                left -= _client.Receive(block, 0, Math.Min(left, block.Length), SocketFlags.None);
        });
        await hasRoom;
        await reading;
    }

    [Theory]
    [InlineData(0)]
    [InlineData(8)]
    public async Task Closing_the_socket_ends_the_wait(int roomBytes)
    {
        Task waiting = WaitForEndAsync(new byte[roomBytes]);
        Assert.False(waiting.IsCompleted);

        _server.Dispose();
        _polled.Close();

        await Assert.ThrowsAsync<ObjectDisposedException>(() => waiting);
    }

    private static (Socket Client, Socket Server) Connect()
    {
        using var listener = new Socket(SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        var client = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        client.Connect(listener.LocalEndPoint!); // Not null: it is bound.
        Socket server = listener.Accept();
        server.Blocking = false;
        return (client, server);
    }

    // The end of a stream can be received again and again.
    private static async Task ReceiveTheEndAsync(CancellationToken until)
    {
        (Socket client, Socket server) = Connect();
        PolledSocket ended = SocketPoller.Poll(server);
        client.Dispose();
        while (!until.IsCancellationRequested)
        {
            Assert.Equal(0, await ended.ReceiveAsync(new byte[1]).ConfigureAwait(false));
            ended.Yield();
        }

        ended.Forget();
        server.Dispose();
    }

    // As the loop of a connection: it first waits without room, and then receives.
    private async Task WaitForEndAsync(byte[] room)
    {
        await _polled.ReceiveAsync(room);
        await _polled.ReceiveAsync(new byte[8]);
    }
}
