using System.Globalization;
using System.Text;
using Coordination.Recipes.Queues;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// Everybody puts items and takes them, does some, gives some back, at once or for later, and loses some: none is lost
/// or doubled, none has two valid holders, none is taken out of the queue by who has lost it to another, none comes
/// back too early, they come in their order, and in peace all are done.
/// </summary>
internal sealed class QueueWorld(Testing.Simulation simulation)
{
    private const int Capacity = 6;
    private const int ItemsEach = 3;

    private const int LargeBytes = 70_000;

    private static readonly ZPath Path = RecipeWorld.Root / "queue";
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    // What is too large for a transaction is taken in two steps.
    private readonly int _itemBytes = simulation.Random.Chance(0.3) ? LargeBytes : 0;
    private readonly HashSet<string> _put = []; // For sure, and not done yet.
    private readonly HashSet<string> _done = [];
    private readonly Dictionary<string, long> _numbers = [];
    private readonly Dictionary<string, QueueItem> _last = [];
    private readonly Dictionary<string, SimulatedProcess> _completing = [];
    private readonly List<SimulatedProcess> _putting = [];
    private readonly Dictionary<string, (TimeSpan At, TimeSpan Delay)> _delayed = [];

    public static Task RunAsync(Testing.Simulation simulation)
    {
        var frame = new RecipeWorld(simulation);
        var world = new QueueWorld(simulation);
        return frame.RunAsync((process, random) => world.TakePartAsync(frame, process, random), world.Check);
    }

    private async Task TakePartAsync(RecipeWorld frame, SimulatedProcess process, SeededRandom random)
    {
        DistributedQueue queue = process.Client.Queue(Path, new QueueOptions { Capacity = Capacity });
        _putting.Add(process);
        using var end = new CancellationTokenSource();
        Task taking = Task.WhenAll(Enumerable.Range(0, random.Next(1, 3)).Select(
            number => TakeAsync(frame, process, queue, random.Fork($"take {number}"), end.Token)));
        await PutAsync(process, queue, random.Fork("put"));
        _putting.Remove(process);

        // It ends when everything is done: an item that nobody gets any more keeps the world from its end.
        while (!frame.IsPeace || _putting.Exists(static other => !other.IsCrashed) || !await IsAllDoneAsync(process))
            await process.TimeProvider.DelayAsync(Second);
        end.Cancel();
        await taking;
    }

    // Who crashes may have put or done an item and not have said so.
    private async Task<bool> IsAllDoneAsync(SimulatedProcess process)
    {
        if (_put.Any(name => !_completing.TryGetValue(name, out SimulatedProcess? last) || !last.IsCrashed))
            return false;
        try
        {
            return !(await process.Client.GetChildrenAsync(Path)).Names
                .Any(static name => name.StartsWith("item", StringComparison.Ordinal));
        }
        catch (SessionExpiredException)
        {
            return false; // What ended it began before the peace.
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return _put.Count == 0;
        }
    }

    private async Task PutAsync(SimulatedProcess process, DistributedQueue queue, SeededRandom random)
    {
        for (int i = 0; i < ItemsEach; i++)
        {
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, 8 * Second));
            var options = new PutOptions
            {
                Priority = random.Next(2),
                Delay = random.Chance(0.2) ? random.NextTime(Second, 5 * Second) : TimeSpan.Zero,
            };
            string[] names = [.. Enumerable.Range(0, random.Next(1, 3)).Select(
                part => string.Create(CultureInfo.InvariantCulture, $"{process.Name}.{i}.{part}"))];
            if (options.Delay > TimeSpan.Zero)
            {
                foreach (string name in names)
                    _delayed[name] = (simulation.Elapsed, options.Delay);
            }

            await queue.PutManyAsync(
                [.. names.Select(name => (ReadOnlyMemory<byte>)Encoding.UTF8.GetBytes(name.PadRight(_itemBytes)))],
                options);
            _put.UnionWith(names.Where(name => !_done.Contains(name)));
        }
    }

    private async Task TakeAsync(
        RecipeWorld frame, SimulatedProcess process, DistributedQueue queue, SeededRandom random,
        CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            using var cancel = CancellationTokenSource.CreateLinkedTokenSource(end);
            using ITimer? timer = random.Chance(0.2) ? process.TimeProvider.CreateTimer(
                _ => cancel.Cancel(), null, random.NextTime(TimeSpan.Zero, 5 * Second), Timeout.InfiniteTimeSpan)
                : null;
            try
            {
                QueueItem? item = random.Chance(0.2)
                    ? await BusyServer.RepeatAsync(process, () => queue.TryTakeAsync(cancel.Token))
                    : await queue.TakeAsync(cancel.Token);
                if (item is not null)
                    await WorkAsync(frame, process, random, item);
            }
            catch (OperationCanceledException)
            {
                // Told to stop, or tired of waiting.
            }

            if (!end.IsCancellationRequested)
                await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, Second), CancellationToken.None);
        }
    }

    private async Task WorkAsync(RecipeWorld frame, SimulatedProcess process, SeededRandom random, QueueItem item)
    {
        string name = Encoding.UTF8.GetString(item.Data.Span).TrimEnd();
        Begin(process, name, item);
        await using (item)
        {
            using Holding holding = simulation.History.Hold(process.Name, name, item);
            TimeSpan most = random.Chance(0.2) ? 30 * Second : 3 * Second;
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, most));
            if (random.Chance(frame.IsPeace ? 0.1 : 0.3))
            {
                await GiveUpAsync(random, name, item);
                return;
            }

            _completing[name] = process;
            if (!await item.CompleteAsync())
                return;
        }

        _put.Remove(name);
        if (!_done.Add(name))
            simulation.Fail($"{process} has done {name}, which was done before.");
        if (_last[name].Attempt > item.Attempt)
            simulation.Fail($"{process} has done {name} by attempt {item.Attempt}, after a later one was given out.");
    }

    // At once, where it is disposed of after this, or for later.
    private async Task GiveUpAsync(SeededRandom random, string name, QueueItem item)
    {
        if (random.Chance(0.5))
            return;
        (TimeSpan At, TimeSpan Delay) delayed = (simulation.Elapsed, random.NextTime(Second, 5 * Second));
        bool isLater = await item.RetryAfterAsync(delayed.Delay);
        if (isLater && _itemBytes == 0) // What is large goes back with the session of who has it in hand.
            _delayed[name] = delayed;
    }

    private void Begin(SimulatedProcess process, string name, QueueItem item)
    {
        Assert.True(ItemName.TryParseItem(item.Path.Name.ToString(), out ItemName znode));
        if (!_numbers.TryAdd(name, znode.Number) && _numbers[name] != znode.Number)
            simulation.Fail($"{name} was put twice: as number {_numbers[name]} and as {item.Path}.");
        if (_last.TryGetValue(name, out QueueItem? last)
            && (last.Attempt >= item.Attempt || last.FencingToken >= item.FencingToken) && item.IsHeld)
            simulation.Fail($"{process} gets {name} by attempt {item.Attempt} after attempt {last.Attempt}.");
        if (last is null || last.Attempt < item.Attempt)
            _last[name] = item;
        if (_delayed.TryGetValue(name, out (TimeSpan At, TimeSpan Delay) delayed)
            && simulation.Elapsed < delayed.At + delayed.Delay - Second)
            simulation.Fail($"{process} gets {name} too early.");
    }

    private void Check() => RecipeWorld.CheckHoldings(simulation);
}
