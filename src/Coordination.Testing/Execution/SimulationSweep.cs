using System.Globalization;

namespace Coordination.Testing;

/// <summary>Runs one test with many seeds.</summary>
internal static class SimulationSweep
{
    private const int RunTwiceEvery = 100;

    private const string NotWaited =
        "The test ends before its spawned bodies begin. Await Simulation.RunUntilQuietAsync before the checks.";

    public static async Task<IReadOnlyList<SimulationReport>> RunAsync(
        int seeds, Func<Simulation, Task> body, ulong firstSeed, SimulationOptions options)
    {
        if (ReplayedSeed() is { } replayed)
            (firstSeed, seeds) = (replayed, 1);

        var reports = new SimulationReport[seeds];
        var failures = new RunOutcome?[seeds];
        bool hasChecked = false;
        bool hasWaited = false;
        int next = -1;
        int end = seeds;

        async Task RunSomeAsync()
        {
            int index;
            while ((index = Interlocked.Increment(ref next)) < Volatile.Read(ref end))
            {
                RunOutcome outcome =
                    await RunOneAsync(firstSeed + (ulong)index, body, options).ConfigureAwait(false);
                reports[index] = outcome.Report;
                if (!outcome.IsEmpty)
                    Volatile.Write(ref hasChecked, true);
                if (!outcome.HasNotWaited)
                    Volatile.Write(ref hasWaited, true);
                if (outcome.Failure is null)
                    continue;
                failures[index] = outcome;
                Volatile.Write(ref end, 0);
            }
        }

        await Task.WhenAll(Enumerable.Range(0, Math.Min(seeds, Environment.ProcessorCount)).Select(_ => RunSomeAsync()))
            .ConfigureAwait(false);

        // This may be a thread of a simulation. The caller goes on elsewhere.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        if (failures.FirstOrDefault(outcome => outcome is not null) is { Failure: { } failure } first)
            throw await ExplainAsync(first, failure, body, options).ConfigureAwait(false);
        if (!hasWaited && seeds > 1)
            throw new SimulationFailedException(firstSeed, new RunFailure(NotWaited, cause: null), NotWaited);
        if (!hasChecked && seeds > 1)
            throw await ExplainEmptyAsync(firstSeed, seeds, body, options).ConfigureAwait(false);
        options.Output?.Invoke($"Seeds {firstSeed} to {firstSeed + (ulong)seeds - 1} have passed. "
            + $"Code at work was struck by {FaultTally.Of(reports)}.");
        return reports;
    }

    private static async Task<RunOutcome> RunOneAsync(
        ulong seed, Func<Simulation, Task> body, SimulationOptions options)
    {
        RunOutcome first =
            await SimulationRunner.RunAsync(seed, body, options, isOfSweep: true).ConfigureAwait(false);
        if (seed % RunTwiceEvery != 0 || first.Failure is not null)
            return first;

        RunOutcome again =
            await SimulationRunner.RunAsync(seed, body, options, isOfSweep: true).ConfigureAwait(false);
        if (again.Failure is null && again.Report == first.Report)
            return first;
        string second = again.Failure?.Reason ?? again.Report.ToString();
        return first with
        {
            Failure = new RunFailure(
                $"It is not deterministic: two runs of the seed differ, {first.Report} and {second}.", cause: null),
        };
    }

    // The seed has drawn many faults, and few of them matter. So the failure is shown with those alone.
    private static async Task<SimulationFailedException> ExplainAsync(
        RunOutcome first, RunFailure failure, Func<Simulation, Task> body, SimulationOptions options)
    {
        ulong seed = first.Report.Seed;
        bool isLong = first.Report.Steps > FaultReduction.MostSteps / 10;
        if (options.ShrinkingRuns == 0 || isLong || failure.Drawn.Faults.Count == 0)
            return FailureReport.Explain(seed, failure, body, options);

        Task<RunOutcome> RunWithAsync(FaultSchedule schedule, SimulationOptions chosen) =>
            SimulationRunner.RunAsync(seed, body, chosen.With(copy => copy.Schedule = schedule));
        FaultSchedule? enough = await new FaultReduction(RunWithAsync, options)
            .ReduceAsync(failure.Drawn, failure.Kind).ConfigureAwait(false);
        if (enough is null)
            return FailureReport.Explain(seed, failure, body, options);
        RunOutcome last = await RunWithAsync(enough, options).ConfigureAwait(false);
        return last.Failure is { } shown
            ? FailureReport.Explain(seed, shown, body, options, enough)
            : FailureReport.Explain(seed, failure, body, options); // It did not fail again: it is not deterministic.
    }

    // One seed alone may end without a holding. So the failure is that of a run without faults, which can be replayed.
    private static async Task<SimulationFailedException> ExplainEmptyAsync(
        ulong firstSeed, int seeds, Func<Simulation, Task> body, SimulationOptions options)
    {
        var none = new FaultSchedule([]);
        RunOutcome calm = await SimulationRunner
            .RunAsync(firstSeed, body, options.With(copy => copy.Schedule = none)).ConfigureAwait(false);
        if (calm.Failure is { } failure)
            return FailureReport.Explain(firstSeed, failure, body, options, none);
        return new SimulationFailedException(
            firstSeed,
            new RunFailure(HistoryChecks.NothingHeld, cause: null),
            $"Seeds {firstSeed} to {firstSeed + (ulong)seeds - 1} have checked nothing. Faults struck in each of them, "
                + $"and may be the reason. {HistoryChecks.NothingHeld}");
    }

    private static ulong? ReplayedSeed()
    {
        string? text = Environment.GetEnvironmentVariable(Simulation.SeedVariable);
        if (string.IsNullOrEmpty(text))
            return null;
        return ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out ulong seed)
            ? seed
            : throw new InvalidOperationException(
                $"{Simulation.SeedVariable} is '{text}'. A seed is a whole number from 0 to {ulong.MaxValue}.");
    }
}
