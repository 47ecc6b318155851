using System.Runtime.CompilerServices;
using Coordination.DistributedLock;
using Coordination.Recipes.Queues;
using Coordination.Tests.Ensemble;
using Coordination.Transports.InMemory;
using Medallion.Threading;

namespace Coordination.Tests.Recipes.Leases;

/// <summary>Leases that nobody disposes: the garbage collector finds them, and the log tells.</summary>
public sealed class ForgottenLeaseTests : IAsyncLifetime
{
    private const int Forgotten = 7003;

    private readonly InMemoryEnsemble _ensemble = InMemoryEnsemble.Start();
    private readonly TaskCompletionSource _told = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly RecordingLogger _logger;
    private CoordinationClient? _client;

    public ForgottenLeaseTests() => _logger = new RecordingLogger
    {
        Told = id =>
        {
            if (id == Forgotten)
                _told.TrySetResult();
        },
    };

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    private CoordinationClient Client => _client!; // Not null: made before each test.

    public async ValueTask InitializeAsync() => _client = await CoordinationClient.ConnectAsync(
        _ensemble.Transport, new CoordinationClientOptions { LoggerFactory = _logger }, Stop);

    public async ValueTask DisposeAsync()
    {
        await Client.DisposeAsync();
        await _ensemble.DisposeAsync();
    }

    [Theory]
    [InlineData("lock")]
    [InlineData("leadership")]
    [InlineData("item")]
    [InlineData("party")]
    public async Task A_forgotten_lease_is_logged_and_stays_held(string kind)
    {
        await ForgetAsync(kind);

        await CollectUntilToldAsync();

        string line = Assert.Single(_logger.Lines, line => line.Id == Forgotten).Text;
        Assert.StartsWith("Nobody disposed the lease on /forgotten/", line);
        Assert.EndsWith("It stays held until the session of the client ends.", line);
        if (kind == "lock")
            Assert.Null(await Client.Lock("/forgotten").TryAcquireAsync(cancellationToken: Stop));
    }

    [Fact]
    public async Task A_forgotten_handle_of_DistributedLock_is_given_back()
    {
        IDistributedLockProvider provider = new CoordinationSynchronizationProvider(Client);
        await ForgetHandleAsync(provider);

        await CollectUntilToldAsync();

        Assert.EndsWith("It was given back.", Assert.Single(_logger.Lines, line => line.Id == Forgotten).Text);
        await using IDistributedSynchronizationHandle? again =
            await provider.TryAcquireLockAsync("report", cancellationToken: Stop);
        Assert.NotNull(again);
    }

    [Fact]
    public async Task A_forgotten_handle_stays_held_if_its_token_was_taken()
    {
        IDistributedLockProvider provider = new CoordinationSynchronizationProvider(Client);
        CancellationToken lost = await KeepOnlyTokenAsync(provider);

        await CollectUntilToldAsync();

        Assert.Null(await provider.TryAcquireLockAsync("report", cancellationToken: Stop));
        Assert.False(lost.IsCancellationRequested);
    }

    // Leases are made in methods of their own: no local of a test keeps them.
    [MethodImpl(MethodImplOptions.NoInlining)]
    private async Task ForgetAsync(string kind)
    {
        ILease lease = kind switch
        {
            "lock" => await Client.Lock("/forgotten").AcquireAsync(Stop),
            "leadership" => await Client.Election("/forgotten").WaitAsync(Stop),
            "party" => await Client.DoubleBarrier("/forgotten", parties: 1).EnterAsync(Stop),
            _ => await TakeAsync(),
        };
        Assert.True(lease.IsHeld);
    }

    private async Task<QueueItem> TakeAsync()
    {
        DistributedQueue queue = Client.Queue("/forgotten");
        await queue.PutAsync(new byte[1], cancellationToken: Stop);
        return await queue.TakeAsync(Stop);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task ForgetHandleAsync(IDistributedLockProvider provider) =>
        Assert.NotNull(await provider.TryAcquireLockAsync("report", cancellationToken: Stop));

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static async Task<CancellationToken> KeepOnlyTokenAsync(IDistributedLockProvider provider) =>
        (await provider.AcquireLockAsync("report", cancellationToken: Stop)).HandleLostToken;

    private async Task CollectUntilToldAsync()
    {
        while (!_told.Task.IsCompleted)
        {
            Stop.ThrowIfCancellationRequested();
            GC.Collect();
            GC.WaitForPendingFinalizers();
            await Task.Yield();
        }
    }
}
