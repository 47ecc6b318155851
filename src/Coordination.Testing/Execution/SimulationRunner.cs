using System.Runtime.ExceptionServices;
using Coordination.Testing.UserCode;

namespace Coordination.Testing;

/// <summary>
/// Runs one simulation on plain threads with a large stack and without a synchronization context. There every
/// continuation runs inline, on the thread that completes the awaited task. A watchdog on real time ends runs that
/// block.
/// </summary>
internal sealed class SimulationRunner
{
    private const string HeldLock =
        " Other code waits in virtual time, perhaps inside a lock that this item wants. Leave a lock before you block, "
        + "sleep or call a client. If SimulateUserCode is set, a SemaphoreSlim can take the place of the lock.";

    private const string RealTime =
        " Without SimulateUserCode, a body also stands still at Task.Delay and at other waits in real time.";

    private static readonly TimeSpan EscapeGrace = TimeSpan.FromSeconds(1);

    private readonly ulong _seed;
    private readonly Func<Simulation, Task> _body;
    private readonly SimulationOptions _options;
    private readonly ThreadRelay _threads;
    private readonly SimulationKernel _kernel;
    private readonly TaskCompletionSource<RunOutcome> _result;

    private Simulation? _simulation;
    private SpawnedBody? _main;
    private Thread? _last;

    private SimulationRunner(ulong seed, Func<Simulation, Task> body, SimulationOptions options, bool isOfSweep)
    {
        _seed = seed;
        _body = body;
        _options = options;
        _threads = new ThreadRelay($"simulation {seed}", RunToEnd);
        _kernel = new SimulationKernel(seed, options, _threads);
        _result = new TaskCompletionSource<RunOutcome>(
            isOfSweep ? TaskCreationOptions.None : TaskCreationOptions.RunContinuationsAsynchronously);
    }

    // A test that allows its items more time expects a slow machine.
    private TimeSpan Farewell => TimeSpan.FromSeconds(Math.Clamp(_options.RealTimeLimit.TotalSeconds / 60, 1, 60));

    /// <summary>Runs a seed, and throws its failure.</summary>
    /// <exception cref="SimulationFailedException">The run failed.</exception>
    public static async Task<SimulationReport> RunOrThrowAsync(
        ulong seed, Func<Simulation, Task> body, SimulationOptions options)
    {
        RunOutcome outcome = await RunAsync(seed, body, options).ConfigureAwait(false);
        return outcome.Failure is { } failure
            ? throw FailureReport.Explain(seed, failure, body, options) : outcome.Report;
    }

    /// <summary>Runs a seed. The task does not fail if the run does.</summary>
    /// <param name="seed">The seed.</param>
    /// <param name="body">The test.</param>
    /// <param name="options">Bounds and choices.</param>
    /// <param name="isOfSweep">
    /// Whether the caller goes on at once, on the last thread of the run. A run that it starts there takes over the
    /// thread. Code of users must not go on there.
    /// </param>
    public static async Task<RunOutcome> RunAsync(
        ulong seed, Func<Simulation, Task> body, SimulationOptions options, bool isOfSweep = false)
    {
        Simulator.Find = static () => Running.Process;
        var runner = new SimulationRunner(seed, body, options, isOfSweep);
        runner._threads.Start();
        using var watchdog = new RunWatchdog(runner._kernel, options.RealTimeLimit, runner.Abandon);
        RunOutcome outcome = await runner._result.Task.ConfigureAwait(false);

        // The last thread has nothing more to do. When it has ended, it keeps nothing of the simulation in memory. In a
        // sweep this is the last thread.
        if (runner._last != Thread.CurrentThread)
            runner._last?.Join();
        return outcome;
    }

    // Every thread of the run calls this. The thread that sees the end reports it.
    private void RunToEnd()
    {
        Exception? error = null;
        EscapeTrap.Set(_kernel);
        try
        {
            Run();
        }
        catch (Exception thrown)
        {
            error = thrown;
        }

        if (_threads.IsOver)
            return;
        var outcome = new RunOutcome(Report(), error is null ? null : Explain(error))
        {
            IsEmpty = _simulation?.Check.IsEmpty == true,
            HasNotWaited = _kernel.Steps == 1 && _simulation?.IsQuiet == false,
        };
        _threads.End(Farewell);
        Running.End();
        _last = Thread.CurrentThread;
        ThreadRelay.Tell(() => _result.TrySetResult(outcome));
    }

    // Returns when the test's own body has ended, or when another thread has ended the run.
    private void Run()
    {
        _simulation ??= new Simulation(_seed, _kernel, _options);
        _main ??= _simulation.Start(_body);
        while (!_main.HasEnded)
        {
            bool ran = _kernel.RunNext();
            if (_threads.IsOver)
                return;
            if (!_main.HasEnded && (!ran || _kernel.Escape is not null))
                _kernel.WaitForFailure(_options.IsTrial ? TimeSpan.Zero : EscapeGrace);
            if ((_kernel.Failure ?? _kernel.Escape) is { } failure)
                ExceptionDispatchInfo.Throw(failure); // This keeps the error's stack; a plain throw would not.
            if (FindBoundPassed(ran) is { } bound)
                throw new TimeoutException($"{bound}. Not finished: {_simulation.DescribePending()}.{Hint}");
        }
    }

    // Hours of virtual time pass before a real timer fires, so such code has not escaped yet.
    private string Hint => ProgramRun.IsRewritten(_body.Method.Module.Assembly) ? "" : RealTime;

    private string? FindBoundPassed(bool ran)
    {
        if (!ran)
            return "Nothing is left to happen";
        if (_kernel.NowTicks > _options.VirtualTimeLimit.Ticks)
            return $"{_options.VirtualTimeLimit} of virtual time have passed";
        return _kernel.Steps > _options.StepLimit ? $"{_options.StepLimit} steps were made" : null;
    }

    // The thread cannot be stopped. It is abandoned, and its later actions are ignored.
    private void Abandon()
    {
        var error = new TimeoutException(
            $"One item has blocked the simulation's thread for {_options.RealTimeLimit} of real time: "
            + "a lock, an endless loop, a sleep or a synchronous wait. "
            + $"It belongs to '{_kernel.LastProcess}', and began at {StoryText.Of(new TimeSpan(_kernel.NowTicks))}."
            + (_threads.HasItemInside ? HeldLock : ""));
        _kernel.Fail(error);
        _result.TrySetResult(new RunOutcome(
            new SimulationReport(_seed, Digest: 0, TimeSpan.Zero, Steps: 0),
            new RunFailure(error.Message, error) { Events = ReadLastEvents() }));
    }

    // The abandoned thread may still add events. An exception here would end the test process.
    private TraceEvent[] ReadLastEvents()
    {
        try
        {
            return [.. _kernel.Trace.Events.TakeLast(_options.EventsTold).Select(happened => happened.ToEvent())];
        }
        catch (Exception)
        {
            return [];
        }
    }

    private SimulationReport Report() =>
        new(_seed, _kernel.Trace.Digest, new TimeSpan(_kernel.NowTicks), _kernel.Steps)
        {
            Faults = FaultTally.Of(_simulation?.Journal.Struck ?? []),
        };

    // Describing runs code of the test, such as the Message of its exception. Nothing above catches on this thread, so
    // an exception would end the test process.
    private RunFailure Explain(Exception error)
    {
        try
        {
            return Describe(error);
        }
        catch (Exception untold)
        {
            Exception cause = (error as SpawnedBodyException)?.InnerException ?? error;
            string reason = $"The run threw {cause.GetType().Name}: {ExceptionText.Of(cause)} "
                + $"Describing it threw {untold.GetType().Name}: {ExceptionText.Of(untold)}";
            return new RunFailure(reason, cause: null);
        }
    }

    private RunFailure Describe(Exception error)
    {
        TracedEvent[] events = [.. _kernel.Trace.Events];
        return new RunFailure(error.Message, error is SpawnedBodyException ? error.InnerException : error)
        {
            Events = [.. events.TakeLast(_options.EventsTold).Select(happened => happened.ToEvent())],
            Clients = [.. _simulation?.Processes.Clients.Select(static client => client.Name) ?? []],
            Drawn = _simulation?.Journal.Drawn ?? new FaultSchedule([]),
            Story = _simulation is { } simulation && !_options.IsTrial
                ? StoryTeller.Tell(simulation, events, error) : null,
        };
    }
}
