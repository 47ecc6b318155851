using Coordination.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// Runs processes and an ensemble in one thread, on virtual time. A seed decides everything that can differ from run to
/// run. So coordination code is tested in milliseconds against pauses, lost answers and expired sessions, and every
/// failure can be replayed.
/// </summary>
/// <remarks>
/// Simulated code may await its process's client and clock: calls, timers,
/// <see cref="TimeProviderExtensions.DelayAsync"/>, <c>WaitAsync</c> with the clock, <c>WhenAll</c>, <c>WhenAny</c> and
/// iterators. If code continues on another thread, the run fails with <see cref="SimulationEscapedException"/>.
/// </remarks>
public sealed partial class Simulation
{
    /// <summary>The environment variable that makes <see cref="SweepAsync"/> run only the seed that it names.</summary>
    public const string SeedVariable = "COORDINATION_SEED";

    private readonly SimulationKernel _kernel;
    private readonly SimulationOptions _options;
    private readonly RunningBodies _bodies = new();
    private readonly SimulatedProcess _test = null!; // Null only until the constructor has made it.
    private readonly SimulationFaults _faults;
    private Faults _mix = Faults.None;

    internal Simulation(ulong seed, SimulationKernel kernel, SimulationOptions options)
    {
        Seed = seed;
        _kernel = kernel;
        _options = options;
        Random = kernel.Random.Fork("test");
        Journal = new FaultJournal(this);
        _test = AddProcess("test");
        FaultClock = new SimulatedProcess(
            kernel, this, "faults", number: -1, new SimulationOptions(), before: null).TimeProvider;
        _faults = new SimulationFaults(kernel.Random);
        Record = new SimulationRecord(() => Elapsed, Processes, options.ClockDriftPpm);
        Check = new SimulationChecks(Record, Journal);
    }

    /// <summary>The seed of this run.</summary>
    public ulong Seed { get; }

    /// <summary>Random numbers for simulated code.</summary>
    public SeededRandom Random { get; }

    /// <summary>The clock of the test's own body.</summary>
    public SimulatedTimeProvider TimeProvider => _test.TimeProvider;

    /// <summary>Virtual time since the run began.</summary>
    public TimeSpan Elapsed => new(_kernel.NowTicks);

    /// <summary>Checks of everything that has happened so far.</summary>
    public SimulationChecks Check { get; }

    /// <summary>The calls of all clients and their results. A test may record its own operations here too.</summary>
    public History History => Record.History;

    /// <summary>The ensemble of this simulation; null until <see cref="InMemory"/> or a cluster starts one.</summary>
    public SimulatedEnsemble? Ensemble => Record.Ensemble;

    /// <summary>Whether every spawned body has ended. A body ends by itself or when its process crashes.</summary>
    public bool IsQuiet => _bodies.IsEmpty;

    /// <summary>Runs one simulation.</summary>
    /// <param name="seed">The same seed and the same code give the same run.</param>
    /// <param name="body">The test. It spawns processes, waits and checks. The run ends when it ends.</param>
    /// <param name="options">The limits of the run; null for the defaults.</param>
    /// <returns>A task that completes on the thread pool when the run has ended.</returns>
    /// <exception cref="SimulationFailedException">A body threw or never ended, or a limit was passed.</exception>
    /// <example><code>
    /// await Simulation.RunAsync(seed: 17, async simulation =>
    /// {
    ///     simulation.InMemory(Faults.Default);
    ///     foreach (string name in (string[])["a", "b", "c"])
    ///         simulation.Spawn(name, async process =>
    ///         {
    ///             await using LockLease mine = await process.Client.Lock("/locks/report").AcquireAsync();
    ///             using Holding held = simulation.History.Hold(name, "report", mine);
    ///             await process.TimeProvider.DelayAsync(TimeSpan.FromSeconds(2)); // The work under the lock.
    ///         });
    ///     await simulation.RunUntilQuietAsync();
    ///     simulation.Check.MutualExclusion();
    /// });
    /// </code></example>
    public static Task<SimulationReport> RunAsync(
        ulong seed, Func<Simulation, Task> body, SimulationOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(body);
        options ??= new SimulationOptions();
        options.Validate();
        return SimulationRunner.RunOrThrowAsync(seed, body, options);
    }

    /// <summary>
    /// Runs a test with many seeds, one on each processor at a time, until one fails. Every hundredth seed runs twice,
    /// to show that the test is deterministic. A seed that fails is repeated with fewer and fewer faults, until only
    /// those are left that cause the failure.
    /// </summary>
    /// <param name="seeds">The number of seeds. If <see cref="SeedVariable"/> is set, only its seed runs.</param>
    /// <param name="body">The test of one seed.</param>
    /// <param name="firstSeed">The first seed; 1 by default.</param>
    /// <param name="options">The limits of each run; null for the defaults.</param>
    /// <returns>One report per seed, in the order of the seeds.</returns>
    /// <exception cref="SimulationFailedException">A run failed: of all that did, the smallest seed's.</exception>
    public static Task<IReadOnlyList<SimulationReport>> SweepAsync(
        int seeds, Func<Simulation, Task> body, ulong firstSeed = 1, SimulationOptions? options = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seeds, 1);
        ArgumentNullException.ThrowIfNull(body);
        options ??= new SimulationOptions();
        options.Validate();
        return SimulationSweep.RunAsync(seeds, body, firstSeed, options);
    }

    /// <summary>Starts an ensemble in memory. Processes spawned later are its clients.</summary>
    /// <param name="faults">
    /// The faults of the ensemble, of its clients and of the network between them; null for none. A swarm draws its mix
    /// from the seed.
    /// </param>
    /// <param name="options">Null for the defaults. The simulation sets clock and random numbers.</param>
    /// <param name="remembersAnswers">
    /// Whether the ensemble recognizes a write that is sent again, and does it once, as all of ours do. False: a lost
    /// answer leaves the outcome unknown, as with Apache ZooKeeper.
    /// </param>
    /// <exception cref="InvalidOperationException">The simulation has an ensemble already.</exception>
    public SimulatedEnsemble InMemory(
        Faults? faults = null, EnsembleOptions? options = null, bool remembersAnswers = true)
    {
        DrawMix(faults);
        SimulatedProcess process = AddProcess("ensemble");
        var server = new InMemoryServer(
            process, _kernel.Random.Fork("passwords"), options, remembersAnswers,
            new OrderedCommands(Remember), _mix.Log);
        _faults.Start(process, _mix);
        return Serve(server);
    }

    /// <summary>Starts three replicas. A test that uses <see cref="InMemory"/> can call this instead.</summary>
    /// <inheritdoc cref="Cluster(int, Faults, Action{RaftReplicaOptions})" />
    /// <example><code>
    /// SimulatedEnsemble cluster = simulation.Cluster(Faults.None);
    /// simulation.Spawn("writer", async process =>
    /// {
    ///     await process.Client.CreateAsync("/before");
    ///     cluster.Process.Crash(); // The leader. Another replica takes over.
    ///     await process.Client.CreateAsync("/after");
    /// });
    /// </code></example>
    public SimulatedEnsemble Cluster(Faults faults) => Cluster(replicas: 3, faults);

    /// <summary>
    /// Starts a cluster of replicas, as <see cref="RaftReplica"/> runs them. Each has its own process, a simulated disk
    /// and links to the others. Processes spawned later are clients: each connects to one replica, and to another if
    /// that fails.
    /// </summary>
    /// <param name="replicas">The number of replicas, from 1 to 7.</param>
    /// <param name="faults">
    /// The faults of clients, replicas and network; null for none. Replicas are paused, cut off and crashed
    /// (<see cref="Faults.CrashesPerMinute"/>). A swarm draws its mix from the seed.
    /// </param>
    /// <param name="configure">Changes the options at each start of a replica; not members, clock and disk.</param>
    /// <exception cref="InvalidOperationException">The simulation has an ensemble already.</exception>
    public SimulatedEnsemble Cluster(
        int replicas = 3, Faults? faults = null, Action<RaftReplicaOptions>? configure = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(replicas, 1);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(replicas, 7);
        DrawMix(faults);
        return Serve(new SimulatedCluster(
            this, replicas, _faults, _mix, new OrderedCommands(Remember), configure, _options.AuditsReplicas));
    }

    /// <summary>Starts a process that runs a body. The body begins when the caller next awaits something.</summary>
    /// <param name="name">The process's name; unique among living processes.</param>
    /// <param name="body">
    /// The process's code. An exception from it fails the run. If there is an ensemble, the body begins with
    /// <see cref="SimulatedProcess.Client"/> connected, and the client is disposed after it.
    /// </param>
    /// <param name="client">The client's options. The simulation sets clock and random numbers.</param>
    public SimulatedProcess Spawn(
        string name, Func<SimulatedProcess, Task> body, CoordinationClientOptions? client = null)
    {
        ArgumentNullException.ThrowIfNull(body);
        return Start(AddProcess(name), body, client);
    }

    /// <summary>
    /// Starts a crashed process again on the same machine. The machine's clock has gone on; the process's memory is
    /// lost. History and checks see a new process, named after the first: <c>a/2</c> follows <c>a</c>.
    /// </summary>
    /// <param name="crashed">The crashed process.</param>
    /// <param name="body">The code of the new process: see <see cref="Spawn"/>.</param>
    /// <param name="client">
    /// The client's options; null for the defaults. Set <see cref="CoordinationClientOptions.Resume"/> to continue a
    /// session whose ticket the first process stored.
    /// </param>
    /// <exception cref="InvalidOperationException">The process has not crashed.</exception>
    public SimulatedProcess Restart(
        SimulatedProcess crashed, Func<SimulatedProcess, Task> body, CoordinationClientOptions? client = null)
    {
        ArgumentNullException.ThrowIfNull(crashed);
        ArgumentNullException.ThrowIfNull(body);
        if (!crashed.IsCrashed)
            throw new InvalidOperationException($"The process '{crashed}' has not crashed.");
        return Start(AddProcess(crashed.TakeNextName(), crashed), body, client);
    }

    /// <summary>
    /// Ends a client's session at the ensemble before the client can know: see
    /// <see cref="FaultTransport.ExpireSession"/>. This call goes on trying also after <see cref="StopFaults"/>. For an
    /// ordinary expiry, cut the process off for longer than the session time-out.
    /// </summary>
    public void ExpireSession(ICoordinationClient client)
    {
        ArgumentNullException.ThrowIfNull(client);
        if (Record.Ensemble is not { } ensemble)
            throw new InvalidOperationException("The simulation has no ensemble.");
        SessionTicket ticket = client.Session.Ticket;
        _test.Tell("ends the session", ticket.Id.ToString(), number: null);
        new SessionEnding(ensemble.FindLeader, ticket, TimeProvider).Start();
    }

    /// <summary>
    /// Plays the faults of a schedule, timed from this call, until <see cref="StopFaults"/>. They are added to the
    /// faults of <see cref="InMemory"/>. The call may come before processes are spawned. Without an ensemble, or after
    /// <see cref="StopFaults"/>, nothing is played.
    /// </summary>
    public void Play(FaultSchedule schedule)
    {
        ArgumentNullException.ThrowIfNull(schedule);
        _kernel.CheckThread(_test.Name);
        new SchedulePlayer(this).Start(schedule);
    }

    /// <summary>
    /// Ends all faults: partitions heal, messages arrive, and a replica that a fault keeps down starts. From here on
    /// everything must recover.
    /// </summary>
    public void StopFaults()
    {
        _test.Log("sees the faults end");
        AreFaultsStopped = true;
        _mix = Faults.None;
        _faults.Stop();
        Ensemble?.StopFaults();
    }

    /// <summary>Waits until every spawned body has ended.</summary>
    public async Task RunUntilQuietAsync()
    {
        _kernel.CheckThread(_test.Name);
        await _bodies.WaitAsync(TimeProvider).ConfigureAwait(false);
    }

    /// <summary>
    /// Ends all faults, and waits until every spawned body has ended. If that takes too long, the run fails. This finds
    /// code that waits for ever, because it has missed an event or waits for a lock whose holder is gone.
    /// </summary>
    /// <param name="within">The longest virtual time. It begins at the end of the last finite pause.</param>
    /// <param name="isRecovered">Whether work has gone on. Null, the default: whether every body has ended.</param>
    /// <exception cref="CheckFailedException">The work has not gone on in time.</exception>
    public Task RunUntilRecoveredAsync(TimeSpan within, Func<bool>? isRecovered = null)
    {
        ArgumentOutOfRangeException.ThrowIfLessThanOrEqual(within, TimeSpan.Zero);
        StopFaults();
        return Recovery.WaitAsync(this, within, isRecovered ?? (() => IsQuiet));
    }

    /// <summary>Pauses a process for a time: see <see cref="SimulatedProcess.Pause"/>.</summary>
    public void Pause(SimulatedProcess process, TimeSpan time)
    {
        ArgumentNullException.ThrowIfNull(process);
        process.Pause(time);
    }

    /// <summary>Fails the run. Use it in code that nobody awaits; elsewhere an exception does the same.</summary>
    public void Fail(string reason) => _kernel.Fail(new CheckFailedException(reason));

    /// <summary>Adds an event to the run: to its digest and to the message of a failure.</summary>
    public void Log(string what) => _test.Log(what);

    internal bool AreFaultsStopped { get; private set; }

    /// <summary>Whether a schedule names all faults of the run, so that its seed draws none.</summary>
    internal bool HasSchedule => _options.Schedule is not null;

    /// <summary>
    /// The clock of all faults. Its process has no other items, so a fault more or less changes nothing else.
    /// </summary>
    internal SimulatedTimeProvider FaultClock { get; }

    /// <summary>The faults of the run.</summary>
    internal FaultJournal Journal { get; }

    /// <summary>The records that the checks use.</summary>
    internal SimulationRecord Record { get; }

    /// <summary>The processes of the run.</summary>
    internal ProcessTable Processes { get; } = new();

    /// <summary>Whether the process of the test's own body exists.</summary>
    internal bool IsStarted => _test is not null;

    /// <summary>Starts the test's own body, as an item like all others.</summary>
    internal SpawnedBody Start(Func<Simulation, Task> body)
    {
        if (_options.Schedule is { } schedule)
            Play(schedule);
        var main = new SpawnedBody(_test, _ => body(this), Ended);
        _test.TimeProvider.Post(main);
        return main;
    }

    internal SimulatedProcess AddProcess(string name, SimulatedProcess? before = null)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        _kernel.CheckThread(name);
        return Processes.Add(name, number => new SimulatedProcess(_kernel, this, name, number, _options, before));
    }

    private void DrawMix(Faults? faults)
    {
        if (Record.Ensemble is not null)
            throw new InvalidOperationException("The simulation has an ensemble already.");
        faults ??= Faults.None;
        faults.Validate();
        _mix = faults.DrawMix(_kernel.Random.Fork("mix"));
    }

    private SimulatedEnsemble Serve(IServers servers)
    {
        var ensemble = new SimulatedEnsemble(servers);
        Record.Ensemble = ensemble;
        History.LastZxid = () => ensemble.LastZxid;
        History.HasReplicas = ensemble.Replicas.Count > 1;
        return ensemble;
    }

    private SimulatedProcess Start(
        SimulatedProcess process, Func<SimulatedProcess, Task> body, CoordinationClientOptions? client)
    {
        if (Record.Ensemble is not { } ensemble)
        {
            Run(process, body);
            return process;
        }

        var transport = new FaultTransport(
            ensemble.EndsFor(process), _mix, process.ForkRandom("network of"), process);
        process.Attach(transport, Record.Wire);
        _faults.Start(process, _mix, transport);
        Run(process, running => running.RunWithClientAsync(body, client));
        return process;
    }

    /// <summary>The bodies that have not ended, as part of a sentence.</summary>
    internal string DescribePending() => _bodies + History.DescribePending();

    private void Remember(Command ordered)
    {
        Record.Add(ordered);
        if (ordered.Body is ExpireSessionRequest expire)
            _kernel.Tell("ensemble", "expires", expire.Session.ToString(), ordered.Zxid.Value);
    }

    private void Run(SimulatedProcess process, Func<SimulatedProcess, Task> body)
    {
        var spawned = new SpawnedBody(process, body, Ended);
        _bodies.Add(spawned);
        process.Crashed += () => _bodies.Remove(spawned);
        process.TimeProvider.Post(spawned);
    }

    private void Ended(SpawnedBody body, Exception? error)
    {
        _kernel.CheckThread(body.Process.Name);
        if (error is not null && !body.Process.IsCrashed)
            _kernel.Fail(body.Process == _test ? error : new SpawnedBodyException(body.Process.Name, error));
        body.Process.End();
        _bodies.Remove(body);
    }
}
