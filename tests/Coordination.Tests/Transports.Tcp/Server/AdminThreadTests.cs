using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Reflection;
using System.Text;
using Coordination.Transports.Tcp.Server.Admin;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>A host lets .NET continue on the thread that polls its sockets, as <c>samples/Server</c> does.</summary>
public sealed class AdminThreadTests
{
    [Theory, InlineData("dump"), InlineData("snapshot")]
    public async Task No_part_of_an_answer_is_made_on_the_thread_that_polls_sockets(string command)
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        var time = new WitnessTime();
        await using TcpWorld world = TcpWorld.Start(options =>
        {
            options.AllowSnapshotCommand = true;
            options.TimeProvider = time;
        });
        await using CoordinationClient writer = await CoordinationClient.ConnectAsync(world.Ensemble.Transport);
        for (int i = 0; i < 8; i++)
            await writer.CreateAsync($"/{i}", new byte[1_000_000]);
        await using AdminServer admin = AdminServer.Start(world.Server, port: 0);
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        await using RawClient client = await RawClient.DialAsync(listener.LocalEndpoint);
        Socket accepted = await listener.AcceptSocketAsync();
        accepted.SendBufferSize = 64 * 1024; // So sends have to wait.
        CompleteInline(accepted);
        time.Threads.Clear();

        admin.Serve(accepted);
        await client.SendAsync(
            Encoding.ASCII.GetBytes($"GET /commands/{command} HTTP/1.1\r\nAuthorization: digest ada:secret\r\n\r\n"));
        string answer = await client.ReadToEndAsync();

        Assert.StartsWith("HTTP/1.1 200 ", answer, StringComparison.Ordinal);
        Assert.NotEmpty(time.Threads.Skip(1)); // The first time limit is that of the request.
        Assert.All(time.Threads.Skip(1), static thread => Assert.True(thread.IsOfPool, thread.Name));
    }

    // The public way is a variable of the environment, which would apply to all tests of this process.
    private static void CompleteInline(Socket socket)
    {
        PropertyInfo? inline =
            typeof(Socket).GetProperty("PreferInlineCompletions", BindingFlags.Instance | BindingFlags.NonPublic);
        Assert.NotNull(inline);
        inline.SetValue(socket, true);
    }

    /// <summary>Notes the threads that start time limits. The thread that makes a piece starts one for it.</summary>
    private sealed class WitnessTime : TimeProvider
    {
        public ConcurrentQueue<(bool IsOfPool, string? Name)> Threads { get; } = new();

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            if (state is CancellationTokenSource)
                Threads.Enqueue((Thread.CurrentThread.IsThreadPoolThread, Thread.CurrentThread.Name));
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
