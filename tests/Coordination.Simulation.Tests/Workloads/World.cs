using System.Globalization;
using Coordination.Calls;
using Coordination.Ensemble;
using Coordination.Testing;
using Coordination.Work;

namespace Coordination.Simulation.Tests.Workloads;

/// <summary>
/// What one seed runs: workers that do whatever clients do, watchers that follow it, and faults on all of them; then
/// peace, and every promise is checked.
/// </summary>
internal static class World
{
    /// <summary>
    /// How far clocks may run apart where nobody is to be wronged: a client holds its session to be proven for 0.9 of
    /// the time-out, and (1 − d) / (1 + d) is above 0.9 up to d = 5.2 %.
    /// </summary>
    private const int ClockDriftPpm = 50_000;

    // To see all of a failed run, not only its end.
    private const string EventsToldVariable = "COORDINATION_EVENTS_TOLD";

    private static readonly TimeSpan MostSettling = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan LongestSession = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MostSilence = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Connections break while the one before is still being recovered from, and what was sent on them is late.
    /// </summary>
    private static Faults Flapping => new()
    {
        IsSwarm = true,
        LoseAnswer = 0.03,
        Disconnect = 0.03,
        Silence = 0.1,
        SlowMessage = 0.2,
        LateRequests = 0.4,
        AnswerAtOnce = 0.2,
    };

    public static SimulationOptions Options => new()
    {
        EventsTold = int.Parse(
            Environment.GetEnvironmentVariable(EventsToldVariable) ?? "50", CultureInfo.InvariantCulture),
        ClockDriftPpm = ClockDriftPpm,
        WallClockOffset = TimeSpan.FromDays(1),
    };

    public static Task RunAsync(Testing.Simulation simulation) => RunAsync(simulation, log: null);

    /// <summary>The same above three replicas.</summary>
    public static Task RunAboveClusterAsync(Testing.Simulation simulation) =>
        RunAsync(simulation, log: null, replicas: 3);

    /// <summary>The seed of RAFT.md §10.6: three replicas, and about 2,000 operations in a minute of faults.</summary>
    public static Task RunAboveBusyClusterAsync(Testing.Simulation simulation)
    {
        SeededRandom random = simulation.Random.Fork("kind of world");
        bool isPlain = random.Chance(0.25);
        return RunAsync(simulation, log: null, replicas: 3, isPlain, allowsReadOnly: isPlain, Worsen, isBusy: true);

        void Worsen(Faults faults)
        {
            BusyClients.Adapt(faults);
            faults.StrayMessage = random.Chance(0.2) ? 0.02 : 0;
            faults.SlowestApplying = TimeSpan.FromMilliseconds(random.Chance(0.2) ? 40 : 0);
        }
    }

    /// <summary>Busy clients use one server. In some seeds its log commits late. These seeds are quicker.</summary>
    public static Task RunWithBusyClientsAsync(Testing.Simulation simulation)
    {
        SeededRandom random = simulation.Random.Fork("kind of world");
        bool isPlain = random.Chance(0.3);
        LogFaults? log = !isPlain && random.Chance(0.5) ? DrawLateLog(random) : null;
        return RunAsync(simulation, log, hasPlainHandshakes: isPlain, worsen: BusyClients.Adapt, isBusy: true);
    }

    /// <summary>The same above five replicas.</summary>
    public static Task RunAboveFiveAsync(Testing.Simulation simulation) =>
        RunAsync(simulation, log: null, replicas: 5);

    /// <summary>The same above three replicas, some of which apply commands more slowly than they come.</summary>
    public static Task RunAboveSlowClusterAsync(Testing.Simulation simulation) => RunAsync(
        simulation, log: null, replicas: 3, worsen: faults => faults.SlowestApplying = TimeSpan.FromMilliseconds(400));

    /// <summary>Runs the world on three replicas. Some of their messages arrive twice or out of order.</summary>
    public static Task RunAboveStrayMessagesAsync(Testing.Simulation simulation) =>
        RunAsync(simulation, log: null, replicas: 3, worsen: faults => faults.StrayMessage = 0.15);

    /// <summary>The same above three replicas that are replaced often, some after a misdirected write.</summary>
    public static Task RunAboveMisdirectedWritesAsync(Testing.Simulation simulation) => RunAsync(
        simulation, log: null, replicas: 3,
        worsen: faults => (faults.MisdirectsWrites, faults.ReplacementsPerMinute) = (true, 20));

    /// <summary>The same above three replicas that often lack room on their disks, file handles or memory.</summary>
    public static Task RunAboveShortagesAsync(Testing.Simulation simulation)
    {
        return RunAsync(simulation, log: null, replicas: 3, worsen: Worsen);

        void Worsen(Faults faults)
        {
            faults.ShortagesPerMinute = 2;
            faults.TrimsLogs = simulation.Random.Fork("trimming in shortages").Chance(0.7);
        }
    }

    /// <summary>The same, and some connections reach the ensemble by ZooKeeper's plain handshake.</summary>
    public static Task RunWithPlainHandshakesAsync(Testing.Simulation simulation) =>
        RunAsync(simulation, log: null, hasPlainHandshakes: true);

    /// <summary>The same with plain handshakes, above three replicas that serve reads without a quorum.</summary>
    public static Task RunAboveClusterWithPlainHandshakesAsync(Testing.Simulation simulation) =>
        RunAsync(simulation, log: null, replicas: 3, hasPlainHandshakes: true, allowsReadOnly: true);

    /// <summary>The same above a log that commits later, refuses, and loses what it has.</summary>
    public static Task RunAboveLateLogAsync(Testing.Simulation simulation) =>
        RunAsync(simulation, DrawLateLog(simulation.Random.Fork("late log")));

    private static LogFaults DrawLateLog(SeededRandom random) => new(
        TimeSpan.FromMilliseconds(random.Chance(0.8) ? 20 : 1_500),
        RefuseChance: random.Chance(0.5) ? 0.03 : 0,
        BusyChance: random.Chance(0.5) ? 0.03 : 0,
        LoseChance: random.Chance(0.5) ? 0.02 : 0);

    private static async Task RunAsync(
        Testing.Simulation simulation,
        LogFaults? log,
        int replicas = 0,
        bool hasPlainHandshakes = false,
        bool allowsReadOnly = false,
        Action<Faults>? worsen = null,
        bool isBusy = false)
    {
        SeededRandom random = simulation.Random;
        StartEnsemble(simulation, log, replicas, hasPlainHandshakes, allowsReadOnly, worsen);
        int steps = random.Next(10, 40);
        bool areSessionsEnded = random.Chance(0.2);

        SimulatedProcess setup = simulation.Spawn("setup", SetUpAsync);
        await setup.Ended;
        BusyClients? busy = isBusy ? new BusyClients(simulation, () => ClientOptions(random, allowsReadOnly)) : null;
        SimulatedProcess[] watchers =
        [
            .. Enumerable.Range(0, 2).Select(i =>
                simulation.Spawn($"watcher{i}", Watcher.FollowAsync, ClientOptions(random, allowsReadOnly))),
        ];
        SimulatedProcess[] workers =
        [
            .. Enumerable.Range(0, random.Next(2, 5)).Select(i =>
                simulation.Spawn($"worker{i}", WorkAsync, ClientOptions(random, allowsReadOnly))),
        ];
        Task crashes = random.Chance(0.3)
            ? CrashLaterAsync(simulation, workers[random.Next(workers.Length)], WorkAsync, allowsReadOnly)
            : Task.CompletedTask;
        if (areSessionsEnded)
            _ = EndSessionsAsync(simulation, workers);

        _ = DemandEventsAsync(simulation);

        await Task.WhenAll(workers.Select(worker => worker.Ended));
        await crashes;
        await (busy?.Ended ?? Task.CompletedTask);
        simulation.StopFaults();
        if (replicas > 0)
            await ClusterLiveness.RequireAsync(simulation, simulation.Ensemble!); // Not null: it was started above.
        await SettleAsync(simulation, watchers, isCluster: replicas > 0);
        await ClusterLiveness.RequireNothingPendingAsync(simulation, simulation.Ensemble!); // Not null: as above.
        Check(simulation, watchers, areSessionsEnded, hasPlainHandshakes);

        Task WorkAsync(SimulatedProcess process) =>
            new Worker(process, areSessionsEnded).RunAsync(steps, () => busy?.GoOn() ?? true);
    }

    private static void Check(
        Testing.Simulation simulation, SimulatedProcess[] watchers, bool areSessionsEnded, bool hasPlainHandshakes)
    {
        // Who takes a session over and closes it ends what it holds before its client can know. And in some worlds no
        // worker draws the lock.
        if (!areSessionsEnded && simulation.History.Holdings.Count > 0)
            simulation.Check.MutualExclusion();
        simulation.Check.Linearizable(Models.Register);
        simulation.Check.Linearizable(Models.Counter);
        simulation.Check.ZooKeeperOrder();
        simulation.Check.WatchStreams();
        new ModelAgreement(simulation, hasPlainHandshakes).Check();
        Assert.Null(simulation.Ensemble!.Failure); // Not null: it was started above.
        Assert.True(watchers.All(watcher => watcher.Client.State == ConnectionState.Connected));
        Assert.Equal(watchers.Length, simulation.Ensemble.SessionCount);
    }

    private static void StartEnsemble(
        Testing.Simulation simulation,
        LogFaults? log,
        int replicas,
        bool hasPlainHandshakes,
        bool allowsReadOnly,
        Action<Faults>? worsen)
    {
        SeededRandom random = simulation.Random;
        Faults faults = random.Next(3) switch
        {
            0 => Faults.Default,
            1 => Faults.Harsh,
            _ => Flapping,
        };
        faults.ClockJumpsPerMinute = 1;
        faults.Log = log;
        if (hasPlainHandshakes)
            faults.PlainHandshake = 0.1 + (0.5 * random.Fork("plain handshakes").NextDouble());
        EnsembleOptions options = EnsembleOptions(random);
        if (log is not null)
            (options.ReplayedAtOnce, options.CaughtUpAtOnce) = (3, 1); // Who was away takes several turns, or waits.
        if (replicas > 0)
            (faults.CrashesPerMinute, faults.ReplacementsPerMinute) = (1, 1);
        faults.ShrinksWindows = simulation.Random.Fork("windows").Chance(0.6);
        faults.TrimsLogs = simulation.Random.Fork("trimming").Chance(0.3);
        worsen?.Invoke(faults);
        if (replicas == 0)
        {
            simulation.InMemory(faults, options, remembersAnswers: hasPlainHandshakes || random.Chance(0.75));
            return;
        }

        simulation.Cluster(replicas, faults, replica =>
        {
            (replica.ReapInterval, replica.Limits) = (options.ReapInterval, options.Limits);
            replica.ReadOnlyWithoutQuorum = allowsReadOnly;
        });
    }

    // No stream is silent, whatever else goes wrong: not only at the end, when another reconnect may have mended it.
    private static async Task DemandEventsAsync(Testing.Simulation simulation)
    {
        while (true)
        {
            await simulation.TimeProvider.DelayAsync(Rest);
            try
            {
                simulation.Check.WatchStreams(within: MostSilence);
            }
            catch (CheckFailedException silent)
            {
                simulation.Fail(silent.Message);
                return;
            }
        }
    }

    // At rest is a world in which all sessions are those of connected clients, and still are a while later. A process
    // that is paused does not know how it stands.
    private static async Task SettleAsync(Testing.Simulation simulation, SimulatedProcess[] living, bool isCluster)
    {
        TimeSpan latest = simulation.Elapsed + MostSettling;
        TimeSpan expired = simulation.Elapsed + LongestSession + ClusterLiveness.Bound;
        bool wasAtRest = false;
        while (simulation.Elapsed < latest)
        {
            await simulation.TimeProvider.DelayAsync(Rest);
            // Not null: it was started before anything else.
            bool isAtRest = simulation.Ensemble!.SessionCount == living.Length
                && living.All(process => !process.IsPaused && process.Client.State == ConnectionState.Connected);
            if (isCluster && simulation.Elapsed > expired && simulation.Ensemble.SessionCount > living.Length)
                throw new CheckFailedException("A session without a client has outlived its time-out.");
            if (isAtRest && wasAtRest)
                return;
            wasAtRest = isAtRest;
        }
    }

    private static async Task SetUpAsync(SimulatedProcess process)
    {
        ZPath[] paths =
        [
            Worker.Lock, Worker.Counter, Worker.Queue, Worker.Ephemerals, Worker.Registers, Worker.Fleeting,
            Worker.Tenants,
        ];
        for (int done = 0; done < paths.Length;)
        {
            try
            {
                await process.Client.EnsurePathAsync(paths[done]);
                done++;
            }
            catch (Exception error) when (error is SessionExpiredException or OutcomeUnknownException
                or RequestRejectedException { Code: ErrorCode.ThrottledOp })
            {
                // It is done again, by the next session or in this one.
            }
        }
    }

    // Some have room for so little that whoever asks for more at a time waits for its turn.
    private static CoordinationClientOptions ClientOptions(SeededRandom random, bool acceptsReadOnly) => new()
    {
        SessionTimeout = random.NextTime(TimeSpan.FromSeconds(1), LongestSession),
        MaxOutstandingRequests = random.Chance(0.3) ? random.Next(1, 6) : 1_000,
        Numbering = Numbering(random),
        AcceptsReadOnly = acceptsReadOnly,
    };

    // Some begin to count where numbers are half through or go round, as after very many requests.
    private static RequestNumbering Numbering(SeededRandom random)
    {
        int edge = random.Next(3) switch { 0 => 1 << 30, 1 => int.MaxValue, _ => 0 };
        return new RequestNumbering
        {
            Before = edge == 0 ? 0 : edge - random.Next(100),
            MostReads = random.Chance(0.3) ? random.Next(1, 20) : 1 << 28,
        };
    }

    private static EnsembleOptions EnsembleOptions(SeededRandom random)
    {
        var options = new EnsembleOptions
        {
            ReapInterval = random.NextTime(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10)),
        };
        if (random.Chance(0.3))
            options.Limits.Outstanding = random.Next(1, 6);
        if (random.Chance(0.4)) // Who comes back later than that is not told what it missed, and has to look itself.
            options.Limits.LoggedChanges = random.Next(0, 20);
        return options;
    }

    private static async Task EndSessionsAsync(Testing.Simulation simulation, SimulatedProcess[] workers)
    {
        while (true)
        {
            await simulation.TimeProvider.DelayAsync(
                simulation.Random.NextTime(TimeSpan.Zero, TimeSpan.FromSeconds(20)));
            SimulatedProcess worker = workers[simulation.Random.Next(workers.Length)];
            if (!worker.HasEnded && !worker.IsCrashed)
                worker.Transport.ExpireSession();
        }
    }

    // Some come up again, some of these with the ticket of their session.
    private static async Task CrashLaterAsync(
        Testing.Simulation simulation,
        SimulatedProcess process,
        Func<SimulatedProcess, Task> again,
        bool acceptsReadOnly)
    {
        SeededRandom random = simulation.Random;
        await simulation.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, TimeSpan.FromSeconds(30)));
        if (process.HasEnded)
            return;
        CoordinationClientOptions options = ClientOptions(random, acceptsReadOnly);
        if (process.HasClient && random.Chance(0.5))
            options.Resume = process.Client.Session.Ticket;
        process.Crash();
        if (random.Chance(0.3))
            return;

        TimeSpan unproven = simulation.Elapsed + LongestSession;
        await simulation.TimeProvider.DelayAsync(random.NextTime(TimeSpan.Zero, TimeSpan.FromSeconds(20)));
        await simulation.Restart(process, RunAgainAsync, options).Ended;

        // The lock of a crashed process counts as held while it is proven. Closing the session would free it earlier.
        async Task RunAgainAsync(SimulatedProcess next)
        {
            await again(next);
            while (options.Resume is not null && simulation.Elapsed < unproven)
                await next.TimeProvider.DelayAsync(TimeSpan.FromSeconds(1));
        }
    }
}
