using System.Net;
using System.Net.Sockets;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Tracking;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;
using Coordination.Transports.InMemory;

namespace Coordination.Tests.VirtualIp.Balancing;

/// <summary>A balancer that does not know its servers yet.</summary>
public sealed class BalancerStartTests
{
    private readonly IPEndPoint _endPoint = new(IPAddress.Loopback, FreePorts.Draw(1)[0]);
    private readonly TaskCompletionSource<bool> _checked = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Clients_are_refused_while_the_ensemble_is_silent_and_the_log_says_why()
    {
        await using var client = CoordinationClient.Start([new ScriptedTransport()]);
        var log = new RecordingLogger();
        var options = new TcpBalancerOptions
        {
            EndPoint = _endPoint,
            Service = "orders",
            LoggerFactory = log,
            TimeProvider = new ManualClock(), // With it, each line is written at once.
        };
        using var patience = new CancellationTokenSource();

        Task starting = TcpBalancer.StartAsync(options, client, patience.Token).AsTask();
        SocketError answer = await ConnectAsync();
        await patience.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => starting);
        Assert.Equal(SocketError.ConnectionRefused, answer);
        Assert.Contains(log.Lines, static line =>
            line.Text.Contains("waits for the instances of orders", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Clients_are_refused_until_each_server_was_checked()
    {
        Task<TcpBalancer> starting = StartAsync();
        SocketError before = await ConnectAsync();

        _checked.SetResult(false);
        await using TcpBalancer balancer = await starting;

        Assert.Equal(SocketError.ConnectionRefused, before);
        Assert.NotEqual(SocketError.ConnectionRefused, await ConnectAsync());
    }

    [Fact]
    public async Task A_start_without_any_server_is_warned_of()
    {
        await using var ensemble = InMemoryEnsemble.Start();
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(ensemble.Transport, null, Token);
        var log = new RecordingLogger();
        var options = new TcpBalancerOptions { EndPoint = _endPoint, Service = "misspelt", LoggerFactory = log };

        await using TcpBalancer balancer = await TcpBalancer.StartAsync(options, client, Token);
        await log.WaitForAsync(BalancerEventIds.Listening); // The lines are written in order, on another thread.

        Assert.Single(log.Lines, static line => line.Id == BalancerEventIds.QuorumLost);
    }

    [Fact]
    public async Task A_port_that_is_taken_fails_the_start_before_it_waits()
    {
        using var other = new TcpListener(_endPoint);
        other.Start();

        var refused = await Assert.ThrowsAsync<SocketException>(StartAsync);

        Assert.Equal(SocketError.AddressAlreadyInUse, refused.SocketErrorCode);
    }

    [Fact]
    public async Task A_port_that_is_taken_during_the_wait_fails_the_start()
    {
        // Only Linux lets a socket have a port that another has bound.
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        Task<TcpBalancer> starting = StartAsync();
        using var other = new TcpListener(_endPoint);
        other.Start();

        _checked.SetResult(false);

        var refused = await Assert.ThrowsAsync<SocketException>(() => starting);
        Assert.Equal(SocketError.AddressAlreadyInUse, refused.SocketErrorCode);
    }

    private Task<TcpBalancer> StartAsync() => TcpBalancer.StartAsync(
        new TcpBalancerOptions
        {
            EndPoint = _endPoint,
            Servers = { new RealServer("127.0.0.1", FreePorts.Draw(1)[0]) },
            Check = server => new DelegateCheck($"{server}", _ => new ValueTask<bool>(_checked.Task))
            {
                Timeout = TimeSpan.FromHours(1),
            },
        },
        Token).AsTask();

    private async Task<SocketError> ConnectAsync()
    {
        using var client = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await client.ConnectAsync(_endPoint, Token);
            return SocketError.Success;
        }
        catch (SocketException failure)
        {
            return failure.SocketErrorCode;
        }
    }
}
