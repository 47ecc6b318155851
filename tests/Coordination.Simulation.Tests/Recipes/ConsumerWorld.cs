using Coordination.Recipes.Queues;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// Consumers handle the items that everybody puts. Some items fail until they are put aside, some handlers fail now and
/// then, and consumers are told to stop with items in hand. In peace what was put aside is put back. No item has two
/// valid holders, none is given out again after it was done, and each is handled in the end.
/// </summary>
internal sealed class ConsumerWorld(Testing.Simulation simulation)
{
    private const int ItemsEach = 3;
    private const string Poison = "poison";

    private static readonly ZPath Path = RecipeWorld.Root / "consumed";
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly HashSet<string> _put = [];
    private readonly HashSet<string> _handled = [];
    private readonly List<QueueItem> _returned = []; // Those whose handlers have returned.
    private readonly List<SimulatedProcess> _putting = [];

    public static Task RunAsync(Testing.Simulation simulation)
    {
        var frame = new RecipeWorld(simulation);
        var world = new ConsumerWorld(simulation);
        return frame.RunAsync(
            (process, random) => world.TakePartAsync(frame, process, random),
            () => RecipeWorld.CheckHoldings(simulation));
    }

    private async Task TakePartAsync(RecipeWorld frame, SimulatedProcess process, SeededRandom random)
    {
        DistributedQueue queue = process.Client.Queue(Path, new QueueOptions { MostAttempts = 3 });
        _putting.Add(process);
        Task putting = PutAsync(frame, process, queue, random.Fork("put"));
        while (!frame.IsPeace || _putting.Exists(static other => !other.IsCrashed) || !await IsAllDoneAsync(process))
        {
            await ConsumeAsync(frame, process, queue, random);
            if (frame.IsPeace)
                await PutBackAsync(queue);
        }

        await putting;
    }

    private async Task PutAsync(
        RecipeWorld frame, SimulatedProcess process, DistributedQueue queue, SeededRandom random)
    {
        for (int i = 0; i < ItemsEach; i++)
        {
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, 8 * Second));
            string name = $"{process.Name}.{(random.Chance(0.3) ? Poison : "item")}.{i}";
            try
            {
                await queue.PutAsync(name);
                _put.Add(name);
            }
            catch (OutcomeUnknownException) when (frame.IsCrowd)
            {
                // So many others have written that the queue has forgotten this put. It may be there or not.
            }
        }

        _putting.Remove(process);
    }

    // One shift: it is told to stop, whatever it has in hand.
    private async Task ConsumeAsync(
        RecipeWorld frame, SimulatedProcess process, DistributedQueue queue, SeededRandom random)
    {
        var options = new ConsumeOptions
        {
            Concurrency = random.Next(1, 3),
            MaxRetryDelay = 4 * Second,
            FinishTimeout = random.NextTime(TimeSpan.Zero, 3 * Second),
        };
        using var stop = new CancellationTokenSource();
        Task consuming = queue.ConsumeAsync(
            (item, ends) => HandleAsync(frame, process, random, item, ends), options, stop.Token);
        await process.TimeProvider.DelayAsync(random.NextTime(5 * Second, 30 * Second));
        stop.Cancel();
        await consuming.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!consuming.IsCanceled)
            simulation.Fail($"The consumer of {process} has ended by {consuming.Exception}.");
    }

    private async Task HandleAsync(
        RecipeWorld frame, SimulatedProcess process, SeededRandom random, QueueItem item, CancellationToken ends)
    {
        string name = item.GetText();
        CheckIsNotDone(process, item);
        using Holding holding = simulation.History.Hold(process.Name, name, item);
        await process.TimeProvider.DelayAsync(
            random.NextTime(TimeSpan.Zero, random.Chance(0.1) ? 20 * Second : 2 * Second), ends);
        if (random.Chance(0.1) || (!frame.IsPeace && name.Contains(Poison, StringComparison.Ordinal)))
            throw new IOException("The handler's own.");
        _handled.Add(name);
        _returned.Add(item);
    }

    // Each item has its number for ever, but for one that is put back after it was put aside: that gets a new one. Who
    // does not hold it any more may have got it before it was done, and have been paused since.
    private void CheckIsNotDone(SimulatedProcess process, QueueItem item)
    {
        long number = NumberOf(item);
        if (item.IsHeld && _returned.Exists(other => other.IsDone && NumberOf(other) == number))
            simulation.Fail($"{process} gets {item.Path} by attempt {item.Attempt}, after it was done.");
    }

    private static long NumberOf(QueueItem item)
    {
        Assert.True(ItemName.TryParseItem(item.Path.Name.ToString(), out ItemName name));
        return name.Number;
    }

    private async Task<bool> IsAllDoneAsync(SimulatedProcess process)
    {
        try
        {
            return _put.IsSubsetOf(_handled) && !(await process.Client.GetChildrenAsync(Path)).Names
                .Any(static name => ItemName.TryParseItem(name, out _) || ItemName.TryParseDead(name, out _));
        }
        catch (CoordinationException)
        {
            return false; // Nobody has put anything yet, or what ended the session began before the peace.
        }
    }

    private static async Task PutBackAsync(DistributedQueue queue)
    {
        try
        {
            await queue.RequeueAllAsync();
        }
        catch (CoordinationException)
        {
            // What ended the session began before the peace.
        }
    }
}
