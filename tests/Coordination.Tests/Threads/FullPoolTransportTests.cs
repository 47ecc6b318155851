using System.Net;
using System.Net.Sockets;
using Coordination.Requests;
using Coordination.Tests.Transports.Tcp;
using Coordination.Transports.Tcp.Client;
using Coordination.Work;

namespace Coordination.Tests.Threads;

/// <summary>What connections do in a process whose thread pool is full, beyond answering heartbeats.</summary>
public sealed class FullPoolTransportTests
{
    private const int SmallBuffer = 8 * 1024;
    private const int Length = 1_000_000;

    private static readonly TimeSpan LongSession = TimeSpan.FromHours(1); // No heartbeat sends what waits.
    private static readonly byte[] Root = [0, 0, 0, 1, (byte)'/'];

    // A check that holds, and the end of the results.
    private static readonly byte[] Checked = [0, 0, 0, 13, 0, 0, 0, 0, 0, 255, 255, 255, 255, 1, 255, 255, 255, 255];

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task What_a_socket_does_not_take_at_once_needs_no_thread_of_the_pool()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is not null)
            WriteMoreThanIsTaken();
        else
            await OwnProcess.RunAsync([""], Stop);
    }

    [Fact]
    public async Task A_session_on_Apache_ZooKeeper_is_proven_and_taken_up_again()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is { } told)
        {
            HoldOn(new AnsweredTransport(new TcpTransport(ConnectionString.Parse(told[0]))));
            return;
        }

        int checks = 0;
        await using var server = new ForeignServer(
            asked => asked switch
            {
                OpCode.Multi => ++checks == 2 ? null : Checked, // It ends the connection once.
                _ => Root,
            },
            timeoutMs: 10_000);

        await OwnProcess.RunAsync([server.Address], Stop);

        Assert.InRange(server.Connections, 2, int.MaxValue); // More if a server that is late was left for another try.
        Assert.InRange(checks, 3, int.MaxValue);
    }

    [Fact]
    public async Task A_session_is_closed_behind_unanswered_requests()
    {
        TestScale.SkipIfQuick();
        if (OwnProcess.Told is { } told)
        {
            CloseAfterBurst(new AnsweredTransport(new TcpTransport(ConnectionString.Parse(told[0]))));
            return;
        }

        await using TcpWorld world = TcpWorld.Start(configureEnsemble: o => o.MaxSessionTimeout = LongSession);

        await OwnProcess.RunAsync([$"{world.Server.EndPoint}"], Stop);

        Assert.Equal(0, world.Ensemble.Ensemble.SessionCount);
    }

    private static void CloseAfterBurst(AnsweredTransport transport)
    {
        var options = new CoordinationClientOptions
        {
            SessionTimeout = LongSession,
            CloseTimeout = TimeSpan.FromMinutes(1),
        };
        CoordinationClient client = WaitingThread.Wait(() => CoordinationClient.ConnectAsync(transport, options));
        using var full = new FullPool();
        transport.Ended.Reset();
        for (int i = 0; i < 100; i++)
            _ = client.ExistsAsync("/").AsTask();

        _ = client.DisposeAsync().AsTask();

        transport.Ended.Wait(Stop);
        Assert.True(full.IsFull);
    }

    private static void WriteMoreThanIsTaken()
    {
        using var listener = new Socket(SocketType.Stream, ProtocolType.Tcp) { ReceiveBufferSize = SmallBuffer };
        listener.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        listener.Listen();
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { SendBufferSize = SmallBuffer };
        socket.Connect(listener.LocalEndPoint!); // Not null: it is bound.
        using Socket server = listener.Accept();
        server.ReceiveTimeout = 30_000; // Where the test fails.
        using var client = new ClientSocket(socket);
        client.EndDialling();
        using var full = new FullPool();

        Task write = client.WriteAsync(new byte[Length]).AsTask();
        bool wasTaken = write.IsCompleted;
        byte[] room = new byte[Length];
        for (int left = Length; left > 0;)
            left -= server.Receive(room);
        write.Wait(Stop);

        Assert.False(wasTaken);
        Assert.True(full.IsFull);
    }

    private static void HoldOn(AnsweredTransport transport)
    {
        CoordinationClient client = WaitingThread.Wait(() => CoordinationClient.ConnectAsync(transport));
        WaitingThread.Wait(() => client.CreateAsync("/mine", mode: CreateMode.Ephemeral));
        ICoordinationSession session = client.Session;
        using var full = new FullPool();
        long before = session.ValidUntil;

        // Of heartbeats and checks: some on each of the two connections.
        transport.Expect(answers: 10).Wait(Stop);

        Assert.True(session.IsValid);
        Assert.InRange(session.ValidUntil, before + 1, long.MaxValue);
        Assert.True(full.IsFull);
    }
}
