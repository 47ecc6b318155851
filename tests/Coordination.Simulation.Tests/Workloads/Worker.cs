using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>A client that does, step by step, whatever is drawn.</summary>
internal sealed class Worker(SimulatedProcess process, bool areSessionsEnded)
{
    public static readonly ZPath Lock = "/lock";
    public static readonly ZPath Counter = "/counter";
    public static readonly ZPath Queue = "/queue";
    public static readonly ZPath Ephemerals = "/ephemerals";
    public static readonly ZPath Registers = "/registers";
    public static readonly ZPath Fleeting = "/fleeting";
    public static readonly ZPath Tenants = "/tenants";

    // The kinds of steps: see StepAsync. Only busy clients have one more.
    private const int Kinds = 20;
    private static readonly int[] BriefKinds = [1, 2, 3, 4, 5, 5, 6, 10, 15, 17, 18, 19, Kinds];

    private readonly SeededRandom _random = process.Simulation.Random.Fork(process.Name);
    private readonly ICoordinationClient _client = process.Client;
    private ICoordinationClient? _second;
    private int _values;

    private OneShotReader OneShot => new(process, _random);

    /// <summary>Takes steps of all kinds. Many of them last for seconds.</summary>
    public Task RunAsync(int steps, Func<bool> goesOn) =>
        RunAsync(() => steps-- > 0 && goesOn(), restChance: 0.7, () => _random.Next(Kinds));

    /// <summary>Takes only steps that wait for nothing but answers, and seldom rests.</summary>
    public Task HurryAsync(Func<bool> goesOn) =>
        RunAsync(goesOn, restChance: 0.1, () => BriefKinds[_random.Next(BriefKinds.Length)]);

    private async Task RunAsync(Func<bool> goesOn, double restChance, Func<int> drawKind)
    {
        _ = new LossMonitor(process).RunAsync();
        if (_random.Chance(0.4))
            _ = Watcher.FollowAsync(process, Registers, isRecursive: true, includeExisting: false);
        while (goesOn())
        {
            if (_random.Chance(restChance))
                await process.TimeProvider.DelayAsync(_random.NextTime(TimeSpan.Zero, TimeSpan.FromSeconds(2)));
            try
            {
                await StepAsync(drawKind());
            }
            catch (CoordinationException)
            {
                // Which outcome is right is judged by the checks, over what was recorded.
            }
        }

        if (_second is not null)
            await _second.DisposeAsync();
    }

    private Task StepAsync(int kind) => kind switch
    {
        0 => new Contender(process, _random).HoldOnceAsync(),
        1 => AddOneAsync(),
        2 => _client.CreateAsync(Queue / "item-", NextValue(), CreateMode.PersistentSequential).AsTask(),
        3 => _client.CreateAsync(Ephemerals / _random.Next(4).ToString(), NextValue(), CreateMode.Ephemeral).AsTask(),
        4 => _client.DeleteAsync(Ephemerals / _random.Next(4).ToString()).AsTask(),
        5 => BurstAsync(),
        6 => TransactAsync(Enumerable.Range(0, 3).Where(_ => _random.Chance(0.6))),
        Kinds => TransactAsync(Enumerable.Range(0, 4).Select(_ => _random.Next(2))), // Some do the same twice.
        11 => Flood.RunAsync(process, _random),
        12 => new ShortLived(process, _random).LeaveOneAsync(),
        13 => new Relay(process, _random, areSessionsEnded).HandOnAsync(),
        14 => new Tenant(process, _random).LiveAsync(),
        15 or 16 => new Reader(process, _random).LookAroundAsync(),
        10 => ReadBehindOtherClientAsync(Registers / _random.Next(3).ToString()),
        7 => OneShot.ReadTwiceAsync(Registers / _random.Next(3).ToString(), children: false),
        8 => OneShot.ReadTwiceAsync(_random.Chance(0.5) ? Ephemerals : Lock, children: true),
        9 => Task.WhenAll(Enumerable.Range(0, 3).Select(register =>
            OneShot.ReadTwiceAsync(Registers / register.ToString(), children: false))),
        _ => UseRegisterAsync(Registers / _random.Next(3).ToString()),
    };

    private Task UseRegisterAsync(ZPath path) => _random.Next(10) switch
    {
        0 or 1 => _client.CreateAsync(path, NextValue()).AsTask(),
        2 => _client.DeleteAsync(path, _random.Next(-1, 3)).AsTask(),
        3 => _client.SetAsync(path, NextValue(), _random.Next(-1, 3)).AsTask(),
        4 => _client.SetAsync(path, NextValue()).AsTask(),
        5 => _client.ExistsAsync(path, Fresh()).AsTask(),
        6 => _client.SyncAsync(path).AsTask(),
        7 => _client.SetAclAsync(path, Acl.Open, _random.Next(-1, 3)).AsTask(),
        _ => _client.TryGetAsync(path, Fresh()).AsTask(),
    };

    private ReadOptions? Fresh() =>
        _random.Chance(0.4) ? new ReadOptions { Consistency = ReadConsistency.Linearizable } : null;

    // Another client of this process writes, and this one, which watches, reads in the same moment.
    private async Task ReadBehindOtherClientAsync(ZPath path)
    {
        _second ??= await process.ConnectAsync();
        for (int i = 0; i < 5; i++)
        {
            await _second.SetOrCreateAsync(path, NextValue());
            await _client.ExistsAsync(path);
        }
    }

    // Several calls without waiting: their order is the order of their effects.
    private async Task BurstAsync()
    {
        ZPath path = Registers / _random.Next(3).ToString();
        Task[] calls = [.. Enumerable.Range(0, _random.Next(2, 6)).Select(_ => UseRegisterAsync(path))];
        await Task.WhenAll(calls);
    }

    private async Task TransactAsync(IEnumerable<int> registers)
    {
        ICoordinationTransaction transaction = _client.Transaction();
        foreach (int register in registers)
        {
            ZPath path = Registers / register.ToString();
            _ = _random.Next(4) switch
            {
                0 => transaction.Create(path, NextValue()),
                1 => transaction.Delete(path),
                2 => transaction.Check(path, _random.Next(-1, 2)),
                _ => transaction.Set(path, NextValue()),
            };
        }

        if (transaction.Count > 0)
            await transaction.CommitAsync();
    }

    // Adds by compare and set, and tells the history of a counter what came of it.
    private async Task AddOneAsync()
    {
        ZNode seen = await _client.GetAsync(Counter);
        int value = seen.Data.IsEmpty ? 0 : BitConverter.ToInt32(seen.Data.Span);
        HistoryOperation adding = process.Simulation.History.Invoke(process.Name, "counter", new CounterModel.Add(1));
        try
        {
            await _client.SetAsync(Counter, BitConverter.GetBytes(value + 1), seen.Stat.Version);
            adding.Answer((long)value + 1);
        }
        catch (CoordinationException error)
        {
            if (error is OutcomeUnknownException or SessionExpiredException { MayHaveHappened: true })
                adding.MayHaveHappened();
            else
                adding.NotDone();
            throw;
        }
    }

    private byte[] NextValue() => System.Text.Encoding.UTF8.GetBytes($"{process.Name}/{_values++}");
}
