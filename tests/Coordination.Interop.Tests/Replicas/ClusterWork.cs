using System.Globalization;
using Coordination.Recipes;
using Coordination.Recipes.Locks;
using Coordination.Testing;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// Clients that go on whatever happens to the replicas: some read and write the same znodes, some want the same lock,
/// some hold ephemeral znodes, and one hears of every name that another one creates. What they saw is judged at the
/// end.
/// </summary>
internal sealed class ClusterWork : IAsyncDisposable
{
    private const int Writers = 4;
    private const int Registers = 5;
    private const int Contenders = 3;
    private const int Holders = 2;
    private const int BallastBytes = 512 << 10;
    private static readonly ReadOptions Latest = new() { Consistency = ReadConsistency.Linearizable };

    private readonly string _servers;
    private readonly ZPath _root;
    private readonly TimeSpan _pause;
    private readonly History _history = new(TimeProvider.System);
    private readonly CancellationTokenSource _stop = new();
    private readonly Task[] _running;
    private readonly CreatedNames _names;
    private int _written;

    private ClusterWork(string servers, ZPath root, TimeSpan pause, int seed, CreatedNames names)
    {
        (_servers, _root, _pause, _names) = (servers, root, pause, names);
        _running =
        [
            .. Run(Writers, "writer", WriteAsync, seed),
            .. Run(Contenders, "contender", LockAsync, seed),
            .. Run(Holders, "holder", (client, _, holder) => HoldAsync(client, holder), seed),
        ];
    }

    /// <summary>Writes that were answered.</summary>
    public int Written => Volatile.Read(ref _written);

    /// <param name="servers">All replicas.</param>
    /// <param name="root">The znode below which the clients work. It is deleted at the end.</param>
    /// <param name="pause">The time between two requests of a client.</param>
    /// <param name="seed">Decides what the clients do.</param>
    public static async Task<ClusterWork> StartAsync(string servers, ZPath root, TimeSpan pause, int seed)
    {
        await using CoordinationClient client = await ConnectAsync(servers);
        await InsistAsync(async () => await client.EnsurePathAsync(root / "names"));
        await InsistAsync(async () => await client.EnsurePathAsync(root / "ballast"));
        CreatedNames names = await CreatedNames.StartAsync(servers, root / "names", pause);
        return new ClusterWork(servers, root, pause, seed, names);
    }

    public static ValueTask<CoordinationClient> ConnectAsync(string servers) => CoordinationClient.ConnectAsync(
        new TcpTransport(ConnectionString.Parse(servers)),
        new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(6) });

    /// <summary>Waits until another write is answered.</summary>
    public Task WaitForWriteAsync()
    {
        // The answer to one write of each writer may be on its way already.
        int wanted = Written + Writers + 1;
        return Pace.WaitUntilAsync(() => Task.FromResult(Written >= wanted), "No write is answered any more.");
    }

    /// <summary>Writes large values, which use up the files of the log, until it is told that it is enough.</summary>
    public async Task WriteBallastAsync(Func<bool> isEnough)
    {
        await using CoordinationClient client = await ConnectAsync(_servers);
        byte[] ballast = new byte[BallastBytes];
        await Pace.WaitUntilAsync(
            async () =>
            {
                await InsistAsync(async () => await client.SetAsync(_root / "ballast", ballast));
                return isEnough();
            },
            "Large writes go on and on without the expected effect.");
    }

    /// <summary>Ends it, judges it, and returns what was done.</summary>
    public async Task<string> EndAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_running).WaitAsync(Pace.Patience, TimeProvider.System);
        int names = await _names.EndAsync();
        var checks = new HistoryChecks(_history);
        checks.Linearizable(Models.Register);
        checks.MutualExclusion();
        await using CoordinationClient client = await ConnectAsync(_servers);
        await InsistAsync(async () => await client.DeleteRecursiveAsync(_root));
        return $"{_history.Operations.Count} operations, {_history.Holdings.Count} grants, {names} names";
    }

    /// <summary>Lets the clients give up, also after a failure.</summary>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _names.DisposeAsync();
    }

    /// <summary>Repeats a request. A busy machine may cost a client its session at any time.</summary>
    internal static Task<TimeSpan> InsistAsync(Func<Task> request) => Pace.WaitUntilAsync(
        async () =>
        {
            try
            {
                await request();
                return true;
            }
            catch (CoordinationException)
            {
                return false;
            }
        },
        "A request fails again and again.");

    private IEnumerable<Task> Run(
        int count, string name, Func<ICoordinationClient, Random, int, Task> step, int seed) =>
        Enumerable.Range(0, count).Select(i =>
            RunAsync($"{name} {i}", (client, random) => step(client, random, i), seed + i));

    private async Task RunAsync(string name, Func<ICoordinationClient, Random, Task> step, int seed)
    {
        var random = new Random(seed);
        await using var client = new RecordingClient(await ConnectAsync(_servers), _history, name);
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await step(client, random);
            }
            catch (CoordinationException)
            {
                // Refused, unknown or lost: it is recorded, and judged with the rest.
            }
            catch (OperationCanceledException) when (_stop.IsCancellationRequested)
            {
                return; // It waited for the lock.
            }
        }
    }

    private async Task WriteAsync(ICoordinationClient client, Random random, int writer)
    {
        ZPath path = _root / $"register-{random.Next(Registers)}";
        byte[] value = BitConverter.GetBytes(((long)writer << 32) + random.Next());
        await Pace.WaitAsync(_pause);
        switch (random.Next(10))
        {
            case < 4:
                await client.TryGetAsync(path, Latest);
                return;
            case < 7:
                await client.SetAsync(path, value);
                break;
            case 7 when await client.TryGetAsync(path, Latest) is { } seen:
                await client.SetAsync(path, value, seen.Stat.Version);
                break;
            case 8 when random.Next(4) == 0:
                await client.DeleteAsync(path);
                break;
            default:
                await client.CreateAsync(path, value);
                break;
        }

        Interlocked.Increment(ref _written);
    }

    private async Task LockAsync(ICoordinationClient client, Random random, int contender)
    {
        await using LockLease lease = await client.Lock(_root / "lock").AcquireAsync(cancellationToken: _stop.Token);
        using Holding holding = _history.Hold($"contender {contender}", "lock", lease);
        await Pace.WaitAsync(TimeSpan.FromMilliseconds(random.Next(1, 50)));
    }

    /// <summary>As long as its session is proven, what it holds is there for all others.</summary>
    private async Task HoldAsync(ICoordinationClient client, int holder)
    {
        ICoordinationSession session = client.Session;
        ZPath path = await client.CreateAsync(_root / $"held-{holder}-", mode: CreateMode.EphemeralSequential);
        await using CoordinationClient other = await ConnectAsync(_servers);
        while (!_stop.IsCancellationRequested && session.IsValid)
        {
            Stat? seen = await other.ExistsAsync(path, Latest);
            bool isProven = session.IsValid && session.Id == client.Session.Id;
            Assert.True(seen is not null || !isProven, string.Create(
                CultureInfo.InvariantCulture, $"{path} is gone, and its session {session.Id} is proven."));
            await Pace.WaitAsync(_pause);
        }
    }
}
