using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp.Server;
using Coordination.Transports.InMemory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Hosting;

/// <summary>A host stops while its log blocks, as a console with a full pipe does.</summary>
public sealed class BlockedLogTests : IAsyncDisposable
{
    private const int Closing = 6003;
    private const int WorkGoesOn = 6103;
    private const int ConsumerGoesOn = 6111;
    private const int Interrupted = 7615;

    private readonly InMemoryEnsemble _ensemble = InMemoryEnsemble.Start();
    private readonly TaskCompletionSource _leads = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _handles = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _ensemble.DisposeAsync();

    [Theory]
    [InlineData(Closing)]
    [InlineData(WorkGoesOn)]
    [InlineData(ConsumerGoesOn)]
    public async Task A_host_closes_its_session_although_a_line_of_its_stop_blocks(int line)
    {
        using var log = new HeldLogger(line);
        using IHost host = await StartAsync(log, static _ => new TaskCompletionSource().Task);

        await Task.Run(() => host.StopAsync(new CancellationToken(canceled: true)), Stop).WaitAsync(Stop);

        await log.IsHeld.WaitAsync(Stop);
        Assert.Equal(0, _ensemble.SessionCount);
    }

    [Fact]
    public async Task A_consumer_ends_although_the_line_about_its_interrupted_item_blocks()
    {
        using var log = new HeldLogger(Interrupted);
        using IHost host = await StartAsync(log, static ends => new TaskCompletionSource().Task.WaitAsync(ends));

        await Task.Run(() => host.StopAsync(Stop), Stop).WaitAsync(Stop);

        await log.IsHeld.WaitAsync(Stop);
        Assert.Equal(0, _ensemble.SessionCount);
    }

    [Fact]
    public async Task A_healthy_log_has_the_lines_of_an_overdue_stop_in_order_when_it_returns()
    {
        using var log = new RecordingLogger();
        using IHost host = await StartAsync(log, static _ => new TaskCompletionSource().Task);

        await host.StopAsync(new CancellationToken(canceled: true));

        Assert.Equal([ConsumerGoesOn, WorkGoesOn, Closing], LinesOfStop(log));
    }

    [Fact]
    public async Task A_healthy_log_has_the_line_about_an_interrupted_item_before_the_session_closes()
    {
        using var log = new RecordingLogger();
        using IHost host = await StartAsync(log, static ends => new TaskCompletionSource().Task.WaitAsync(ends));

        await host.StopAsync(Stop);

        Assert.Equal([Interrupted, Closing], LinesOfStop(log));
    }

    private static IEnumerable<int> LinesOfStop(RecordingLogger log) => log.Lines
        .Select(static line => line.Id)
        .Where(static id => id is Closing or WorkGoesOn or ConsumerGoesOn or Interrupted);

    /// <summary>Starts a host that does the work both as a leader and for an item.</summary>
    private async Task<IHost> StartAsync(ILoggerFactory log, Func<CancellationToken, Task> work)
    {
        HostApplicationBuilder builder = Hosts.Builder();
        builder.Services.AddSingleton(log)
            .Configure<HostOptions>(static options => options.ShutdownTimeout = Timeout.InfiniteTimeSpan);
        builder.AddCoordination(c => c.UseInMemory(_ensemble));
        builder.Services.RunOnLeaderEvery("/report", TimeSpan.FromHours(1), (_, ends) => BeginAsync(_leads, ends));
        builder.Services.AddQueueConsumer(
            "/queue", (_, _, ends) => BeginAsync(_handles, ends),
            static options => options.FinishTimeout = TimeSpan.Zero);
        IHost host = builder.Build();
        await host.StartAsync(Stop);
        await host.Services.GetRequiredService<ICoordinationClient>().Queue("/queue").PutAsync("a", Stop);
        await Task.WhenAll(_leads.Task, _handles.Task).WaitAsync(Stop);
        return host;

        Task BeginAsync(TaskCompletionSource begun, CancellationToken ends)
        {
            begun.TrySetResult();
            return work(ends);
        }
    }
}
