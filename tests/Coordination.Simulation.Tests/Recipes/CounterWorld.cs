using Coordination.Recipes.Counters;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Recipes;

/// <summary>
/// Everybody adds to one number: no two additions get the same part of it, and in the end it is the sum of what was
/// added, but for what nobody can know. Everybody takes ids: no two get the same. Everybody raises a shared value by
/// what was seen of it: no change is lost.
/// </summary>
internal sealed class CounterWorld(Testing.Simulation simulation, RecipeWorld frame)
{
    private static readonly ZPath Path = RecipeWorld.Root / "counter";
    private static readonly ZPath Ids = RecipeWorld.Root / "ids";
    private static readonly ZPath Shared = RecipeWorld.Root / "shared";
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    // The parts of the number that were added for sure, by their last unit; and what may have been added.
    private readonly SortedDictionary<long, long> _parts = [];
    private readonly HashSet<long> _ids = [];
    private readonly HashSet<int> _raised = [];
    private readonly List<SimulatedProcess> _adding = [];
    private long _known;
    private long _maybe;

    public static Task RunAsync(Testing.Simulation simulation)
    {
        var frame = new RecipeWorld(simulation);
        var world = new CounterWorld(simulation, frame);
        return frame.RunAsync(world.TakePartAsync, world.CheckParts);
    }

    private async Task TakePartAsync(SimulatedProcess process, SeededRandom random)
    {
        _adding.Add(process);
        AtomicCounter counter = process.Client.Counter(Path);
        await Task.WhenAll(
            AddAsync(process, counter, random.Fork("a")), AddAsync(process, counter, random.Fork("b")),
            TakeIdsAsync(process, random.Fork("ids")), RaiseAsync(process, random.Fork("shared")));
        _adding.Remove(process);
        while (_adding.Exists(other => !other.IsCrashed))
            await process.TimeProvider.DelayAsync(Second);

        long value =
            await BusyServer.RepeatAsync(process, () => counter.GetAsync(ReadConsistency.Linearizable));
        if (value < _known || value > _known + _maybe)
            simulation.Fail($"The counter is {value}; {_known} was added for sure, and perhaps {_maybe} more.");
    }

    private async Task AddAsync(SimulatedProcess process, AtomicCounter counter, SeededRandom random)
    {
        for (int i = 0; i < 6; i++)
        {
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, 5 * Second));
            int delta = random.Next(1, 10);
            _maybe += delta; // Also for ever, where it crashes meanwhile.
            try
            {
                long sum = await BusyServer.RepeatAsync(process, () => counter.AddAsync(delta));
                _maybe -= delta;
                _known += delta;
                if (!_parts.TryAdd(sum, delta))
                    simulation.Fail($"{process} and another have both counted up to {sum}.");
            }
            catch (OutcomeUnknownException)
            {
                // Nobody else writes the znode, and only a crowd has more writers than marks.
                if (!frame.IsCrowd)
                    simulation.Fail($"{process} was left in doubt, where it could be found out.");
            }
        }
    }

    private async Task TakeIdsAsync(SimulatedProcess process, SeededRandom random)
    {
        IdGenerator generator = process.Client.IdGenerator(Ids, blockSize: random.Next(1, 4));
        long last = 0;
        for (int i = 0; i < 6; i++)
        {
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, 5 * Second));
            long id = await BusyServer.RepeatAsync(process, () => generator.NextAsync());
            if (id <= last || !_ids.Add(id))
                simulation.Fail($"{process} was given the id {id} after {last}, which is not new.");
            last = id;
        }
    }

    private async Task RaiseAsync(SimulatedProcess process, SeededRandom random)
    {
        SharedValue shared = process.Client.SharedValue(Shared);
        for (int i = 0; i < 4; i++)
        {
            await process.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, 3 * Second));
            try
            {
                VersionedValue seen = await BusyServer.RepeatAsync(process, () => shared.GetAsync());
                int next = seen.IsAbsent ? 1 : BitConverter.ToInt32(seen.Data.Span) + 1;
                byte[] data = BitConverter.GetBytes(next);
                bool isSet = await BusyServer.RepeatAsync(process, () => shared.TrySetAsync(seen, data)) is not null;
                if (isSet && !_raised.Add(next))
                    simulation.Fail($"{process} and another have both raised the value to {next}.");
            }
            catch (Exception error) when (error is OutcomeUnknownException or SessionExpiredException)
            {
                // It may be raised: then nobody else has raised it to the same.
            }
        }
    }

    private void CheckParts()
    {
        long end = 0;
        foreach ((long sum, long delta) in _parts)
        {
            if (sum - delta < end)
                simulation.Fail($"One addition made {end}, another has made {sum} by adding {delta}.");
            end = sum;
        }
    }
}
