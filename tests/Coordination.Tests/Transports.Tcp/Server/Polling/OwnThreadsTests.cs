using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Tests.Threads;
using Coordination.Transports;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Tcp.Server.Polling;

/// <summary>A server with threads of its own, and what its clients see of them.</summary>
public sealed class OwnThreadsTests
{
    private const int Cork = 3; // TCP_CORK (tcp(7)).
    private const int Large = 1_000_000;
    private const int Reads = 30;
    private const int PatienceMs = 30_000;
    private const int Watchers = 20; // More than one round of deliveries.
    private const int Changes = 600; // More than one delivery hands over, and than is replayed at once.

    private static readonly byte[] Ping = [0, 0, 0, 8, 0xff, 0xff, 0xff, 0xfe, 0, 0, 0, 11];

    [Fact]
    public async Task A_full_pool_delays_neither_new_clients_nor_answers()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is not null)
            AskWithFullPool();
        else
            await OwnProcess.RunAsync([""], TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task A_full_pool_delays_no_event_and_no_replay()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is not null)
            WatchWithFullPool(TcpWorld.Start(options => options.UsesOwnThreads = true).Server.EndPoint);
        else
            await OwnProcess.RunAsync([""], TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task A_full_pool_delays_no_event_and_no_sync_of_a_replica()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is not [string folder])
        {
            await OwnProcess.RunInDirectoryAsync(TestContext.Current.CancellationToken);
            return;
        }

        RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions { Directory = folder });
        await CoordinationClient.ConnectAsync(replica.Transport); // It serves now.
        var options = new CoordinationServerOptions { EndPoint = new(IPAddress.Loopback, 0), UsesOwnThreads = true };
        WatchWithFullPool(CoordinationServer.Start(replica.Ensemble, options).EndPoint);
    }

    [Theory, InlineData("accept"), InlineData("sweep"), InlineData("reap")]
    public async Task A_full_pool_delays_no_work_of_a_timer(string work)
    {
        TestScale.SkipIfQuick();
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        if (OwnProcess.Told is not [string told])
            await OwnProcess.RunAsync([work], TestContext.Current.CancellationToken);
        else if (told == work)
            WaitWithFullPool(work switch { "accept" => AcceptAfterFailure, "sweep" => CloseSilentSocket, _ => Reap });
    }

    [Fact]
    public async Task Who_ends_its_half_together_with_its_last_request_is_answered()
    {
        await using TcpWorld world = TcpWorld.Start(options => options.UsesOwnThreads = true);
        using Socket client = Open(world.Server.EndPoint);

        // The request leaves together with the end of the stream.
        client.SetRawSocketOption((int)SocketOptionLevel.Tcp, Cork, [1, 0, 0, 0]);
        client.Send(Ping);
        client.Shutdown(SocketShutdown.Send);

        Assert.Equal(Ping[4..8], ReceiveFrame(client)[..4]);
    }

    private static void AskWithFullPool()
    {
        TcpWorld world = TcpWorld.Start(options => options.UsesOwnThreads = true);
        using var full = new FullPool();

        using Socket client = Open(world.Server.EndPoint);
        Ask(client, FrameOf(new CreateRequest("/large", new byte[Large], Acl.Open, CreateMode.Persistent)));

        // More than the sockets hold, so the server has to wait for the client.
        for (int i = 0; i < Reads; i++)
            client.Send(FrameOf(new GetDataRequest("/large")));
        for (int i = 0; i < Reads; i++)
            Assert.InRange(ReceiveFrame(client).Length, Large, int.MaxValue);
        Assert.True(full.IsFull);
    }

    private static void WatchWithFullPool(IPEndPoint server)
    {
        using var full = new FullPool();
        using Socket writer = Open(server);
        Socket[] watchers = [.. Enumerable.Range(0, Watchers).Select(_ => Open(server))];
        byte[] created = Ask(writer, FrameOf(new CreateRequest("/x", default, Acl.Open, CreateMode.Persistent)));
        foreach (Socket watcher in watchers)
            Ask(watcher, FrameOf(new AddWatchRequest("/x", AddWatchMode.Persistent)));

        var set = new SetDataRequest("/x", default, -1);
        Ask(writer, FrameOf(new MultiRequest([.. Enumerable.Repeat<IRequest>(set, Changes)])));
        foreach (Socket watcher in watchers)
        {
            for (int i = 0; i < Changes; i++)
                Assert.Equal(SpecialXid.Notification, XidOf(ReceiveFrame(watcher)));
            Assert.Equal(1, XidOf(Ask(watcher, FrameOf(new SyncRequest("/x")))));
            watcher.Dispose();
        }

        // The server searches all those changes for the deletion.
        using Socket returning = Open(server);
        var seen = new Zxid(BinaryPrimitives.ReadInt64BigEndian(created.AsSpan(sizeof(int))));
        returning.Send(FrameOf(new SetWatchesRequest(seen, ["/gone"], [], [], [], [])));
        Assert.Equal(SpecialXid.Notification, XidOf(ReceiveFrame(returning)));
        Assert.True(full.IsFull);
    }

    private static int XidOf(byte[] frame) => BinaryPrimitives.ReadInt32BigEndian(frame);

    private static void WaitWithFullPool(Action wait)
    {
        using var full = new FullPool();
        wait();
        Assert.True(full.IsFull);
    }

    private static void AcceptAfterFailure()
    {
        var listener = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0)); // It does not listen yet, so that accepting fails.
        var failed = new ManualResetEventSlim();
        var loop = new AcceptLoop(listener, TimeProvider.System, static one => one.Dispose(), (_, _) => failed.Set())
        {
            IsPolled = true,
        };
        _ = loop.RunAsync(CancellationToken.None);
        Assert.True(failed.Wait(PatienceMs));

        listener.Listen();
        using Socket client = Dial((IPEndPoint)listener.LocalEndPoint!); // Not null: it is bound.

        Assert.Equal(0, client.Receive(new byte[1]));
    }

    private static void CloseSilentSocket()
    {
        TcpWorld world = TcpWorld.Start(options => options.HandshakeTimeout = TimeSpan.FromMilliseconds(100));

        using Socket client = Dial(world.Server.EndPoint);

        Assert.Equal(0, client.Receive(new byte[1]));
    }

    private static void Reap()
    {
        TcpWorld world = TcpWorld.Start(configureEnsemble: options => options.ReapInterval = TimeSpan.FromSeconds(0.1));
        using Socket client = Open(world.Server.EndPoint);
        Ask(client, FrameOf(new CreateRequest("/box", default, Acl.Open, CreateMode.Container)));
        Ask(client, FrameOf(new CreateRequest("/box/a", default, Acl.Open, CreateMode.Persistent)));
        Ask(client, FrameOf(new GetDataRequest("/box", Watch: true)));

        Ask(client, FrameOf(new DeleteRequest("/box/a", -1)));

        Assert.Equal(SpecialXid.Notification, XidOf(ReceiveFrame(client)));
    }

    private static byte[] FrameOf<T>(T request)
        where T : struct, IRequest
    {
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, WireDialect.Apache, new RequestHeader(1, 0), request);
        return writer.WrittenSpan.ToArray();
    }

    private static Socket Dial(IPEndPoint server)
    {
        var client = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveTimeout = PatienceMs };
        client.Connect(server);
        return client;
    }

    private static Socket Open(IPEndPoint server)
    {
        Socket client = Dial(server);
        using var greeting = new JuteWriter();
        HandshakeCodec.Write(greeting, new ConnectFrame(
            new ConnectRequest(SessionId.None, default, 30_000, Zxid.None, AcceptsReadOnly: false)));
        Ask(client, greeting.WrittenSpan);
        return client;
    }

    private static byte[] Ask(Socket client, ReadOnlySpan<byte> frame)
    {
        client.Send(frame);
        return ReceiveFrame(client);
    }

    private static byte[] ReceiveFrame(Socket client)
    {
        byte[] prefix = Receive(client, sizeof(int));
        return Receive(client, IPAddress.NetworkToHostOrder(BitConverter.ToInt32(prefix)));
    }

    private static byte[] Receive(Socket client, int count)
    {
        byte[] bytes = new byte[count];
        for (int at = 0; at < count;)
        {
            int received = client.Receive(bytes, at, count - at, SocketFlags.None);
            Assert.NotEqual(0, received);
            at += received;
        }

        return bytes;
    }
}
