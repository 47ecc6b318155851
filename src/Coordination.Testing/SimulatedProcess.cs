using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using Coordination.Sessions;
using Coordination.Testing.UserCode;
using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Testing;

/// <summary>
/// A process of a simulation. It has its own clock and client. It can be paused and crashed; other processes notice
/// only its silence.
/// </summary>
public sealed class SimulatedProcess
{
    private readonly SimulationKernel _kernel;
    private readonly SimulatedMachine _machine;
    private readonly List<ICoordinationClient> _clients = [];
    private readonly Completion<bool> _ended;
    private readonly SeededRandom _ties;
    private readonly string _uniqueName; // A crashed process may have had the same name.
    private ICoordinationClient? _client;
    private FaultTransport? _faultTransport;
    private ITransport[] _ways = []; // To each server of the ensemble.

    internal SimulatedProcess(
        SimulationKernel kernel,
        Simulation simulation,
        string name,
        int number,
        SimulationOptions options,
        SimulatedProcess? before)
    {
        _kernel = kernel;
        Simulation = simulation;
        Name = name;
        Number = number;
        _uniqueName = simulation.Processes.Has(name) ? $"{name} #{number}" : name;
        _machine = before?._machine ?? new SimulatedMachine(name, ForkRandom("clock"), options);
        _ties = ForkRandom("ties");
        TimeProvider = new SimulatedTimeProvider(kernel, this, _machine);

        // The waiter belongs to the test, so it must not continue in an item of this process.
        _ended = new Completion<bool>(simulation.IsStarted ? simulation.TimeProvider : TimeProvider);
        Ended = _ended.Task.AsTask();
    }

    /// <summary>The name in events and failures; unique in the run.</summary>
    public string Name { get; }

    /// <summary>The simulation of this process.</summary>
    public Simulation Simulation { get; }

    /// <summary>The clock and scheduler of this process.</summary>
    public SimulatedTimeProvider TimeProvider { get; }

    /// <summary>
    /// The client of this process, connected before the body begins. <see cref="Simulation.History"/> records its calls
    /// and their results.
    /// </summary>
    /// <exception cref="InvalidOperationException">
    /// The simulation had no ensemble when the process was spawned.
    /// </exception>
    public ICoordinationClient Client => _client ?? throw NoEnsemble();

    /// <summary>
    /// Whether <see cref="Client"/> exists: it does from the beginning of the body on, and also after a crash.
    /// </summary>
    public bool HasClient => _client is not null;

    /// <summary>The connection to the ensemble, with its faults.</summary>
    /// <exception cref="InvalidOperationException">
    /// The simulation had no ensemble when the process was spawned.
    /// </exception>
    public FaultTransport Transport => _faultTransport ?? throw NoEnsemble();

    /// <summary>Whether the process has crashed. None of its code runs after that.</summary>
    public bool IsCrashed { get; private set; }

    /// <summary>Whether the process is paused at this moment.</summary>
    public bool IsPaused => PausedUntilTicks > _kernel.NowTicks;

    /// <summary>Whether the body has ended.</summary>
    public bool HasEnded { get; private set; }

    /// <summary>Completes when the body ends or the process crashes.</summary>
    public Task Ended { get; }

    /// <summary>The replica that runs in this process; null if there is none.</summary>
    internal SimulatedReplica? Replica { get; set; }

    /// <summary>Whether <see cref="CutPower"/> has ended this process.</summary>
    internal bool HasLostPower { get; private set; }

    internal int Number { get; }

    /// <summary>
    /// The files of its machine. A machine begins with what the test's own body has written to its files.
    /// </summary>
    internal MachineFiles Files => _machine.Files ??= new MachineFiles(
        ForkRandom("disk of"),
        image: Simulation.Processes.Test is var test && test != this ? test.Files : null);

    /// <summary>The process as its rewritten code uses it.</summary>
    internal UserProcess UserSide => field ??= new UserProcess(this, _kernel);

    internal bool HasTransport => _faultTransport is not null;

    /// <summary>The network of this process, with its faults; null without an ensemble.</summary>
    internal FaultTransport? Network => _faultTransport;

    /// <summary>The numbers that HTTP requests of this process draw.</summary>
    internal SeededRandom HttpRandom => field ??= ForkRandom("requests of");

    internal bool HasOneClient => _clients.Count == 1;

    /// <summary>
    /// Whether code runs that a fault of this process could disturb. For a server that is the code of all clients.
    /// </summary>
    internal bool IsAtWork => HasTransport ? HasClient && !HasEnded && !IsCrashed : !Simulation.IsQuiet;

    /// <summary>The name of the process that runs next on this machine.</summary>
    internal string TakeNextName() => _machine.TakeNextName();

    internal long PausedUntilTicks { get; private set; }

    /// <summary>Raised once by <see cref="Crash"/>, for the connections that end with the process.</summary>
    internal event Action? Crashed;

    /// <summary>
    /// Pauses the process from its next item on, as a garbage collection, a debugger or a moving virtual machine does.
    /// Its clock goes on. Everything that was due during the pause runs right after it.
    /// </summary>
    /// <param name="time">The length of the pause; <see cref="Timeout.InfiniteTimeSpan"/> for no end.</param>
    public void Pause(TimeSpan time)
    {
        time = time.Finite();
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        _kernel.CheckThread(Name);
        PausedUntilTicks = Math.Max(PausedUntilTicks, _kernel.NowTicks + time.Ticks);
        Simulation.Journal.Add(this, FaultKind.Pause, time);
        _kernel.Tell(Name, "is paused until", new TimeSpan(PausedUntilTicks).ToString());
    }

    /// <summary>
    /// Lets virtual time pass inside this call, as code does that computes or blocks its thread. All other code goes
    /// on, also in this process, which has other threads. Hold no lock here: if other code waits for it, the run fails.
    /// </summary>
    /// <exception cref="OperationCanceledException">The run ended during the call.</exception>
    public void Work(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.Zero);
        _kernel.CheckThread(Name);
        if (time <= TimeSpan.Zero)
            return;
        _kernel.Tell(Name, "computes or blocks its thread for", time.ToString(), isNote: true);
        TimeProvider.Work(time);
    }

    /// <summary>
    /// Moves the wall clock of this machine forward or back, as an administrator or a time service does. Timers and
    /// timestamps are not affected. The clock stays within the range of <see cref="DateTimeOffset"/>.
    /// </summary>
    public void JumpWallClock(TimeSpan by)
    {
        _kernel.CheckThread(Name);
        TimeProvider.JumpWallClock(by);
        _kernel.Tell(Name, "has its wall clock set by", by.ToString());
    }

    /// <summary>
    /// Crashes the process: none of its code runs after this, and its connections break. Idempotent.
    /// <see cref="Simulation.Restart"/> starts it again. What it has written to files is still there. A replica
    /// starts again by itself, and the seed decides whether its unsynced data is lost. Code that crashes its own
    /// process runs on to its next wait, but changes no file and sends nothing.
    /// </summary>
    public void Crash()
    {
        _kernel.CheckThread(Name);
        if (IsCrashed)
            return;
        Simulation.Journal.Add(this, FaultKind.Crash);
        IsCrashed = true;
        _kernel.Tell(Name, "crashes");
        _machine.Files?.Close();
        Crashed?.Invoke();
        _ended.TrySetResult(false);
    }

    /// <summary>
    /// Cuts the power of the machine. The process crashes, and any part of the data is lost that it had not flushed to
    /// the disk: by <c>Flush(flushToDisk: true)</c>, <see cref="FileOptions.WriteThrough"/> or
    /// <see cref="RandomAccess.FlushToDisk"/>. Only projects that set <c>SimulateUserCode</c> have simulated files.
    /// After a crash the call does nothing.
    /// </summary>
    public void CutPower()
    {
        _kernel.CheckThread(Name);
        if (IsCrashed)
            return;
        _kernel.Tell(Name, "loses power");
        HasLostPower = true;
        Crash();
        _machine.Files?.CutPower();
    }

    /// <summary>Connects another client of this process. The caller disposes it.</summary>
    /// <param name="options">
    /// The client's options; null for the defaults. The simulation sets clock and random numbers.
    /// </param>
    /// <param name="cancellationToken">Stops the waiting and the client.</param>
    /// <exception cref="InvalidOperationException">
    /// The simulation had no ensemble when the process was spawned.
    /// </exception>
    public async ValueTask<ICoordinationClient> ConnectAsync(
        CoordinationClientOptions? options = null, CancellationToken cancellationToken = default)
    {
        if (_ways.Length == 0)
            throw NoEnsemble();
        options = options?.Copy() ?? new CoordinationClientOptions(); // The runs of a sweep may share them.
        options.TimeProvider = TimeProvider;
        options.MostBrokenConnections = null; // Here faults strike at single messages, and no request is to blame.
        options.Random = ForkRandom($"client {_clients.Count} of");
        CoordinationClient client = CoordinationClient.Start(_ways, options);
        _clients.Add(client);
        await client.WaitForConnectionAsync(cancellationToken).ConfigureAwait(false);
        return new RecordingClient(client, Simulation.History, Name, options.Chroot) { Owner = this };
    }

    /// <summary>
    /// Runs a whole program as this process, from its entry point to its end. Each client that it connects goes to the
    /// ensemble of the simulation, whatever its transport is. Its static fields begin anew with each call; those of the
    /// libraries that it references do not.
    /// </summary>
    /// <param name="program">The assembly of the program.</param>
    /// <param name="arguments">The arguments of the command line.</param>
    /// <returns>The exit code.</returns>
    /// <exception cref="ArgumentException">
    /// The assembly has no entry point, or the test project does not set <c>SimulateUserCode</c>.
    /// </exception>
    /// <example><code>
    /// simulation.InMemory(Faults.None);
    /// simulation.Spawn("letters", process => process.RunProgramAsync(Assembly.Load("Queue")));
    /// </code></example>
    [RequiresUnreferencedCode(ProgramRun.NotTrimmed)]
    public Task<int> RunProgramAsync(Assembly program, params string[] arguments)
    {
        ArgumentNullException.ThrowIfNull(program);
        ArgumentNullException.ThrowIfNull(arguments);
        _kernel.CheckThread(Name);
        return ProgramRun.StartAsync(UserSide, program, arguments);
    }

    /// <summary>
    /// Answers HTTP requests of the simulation's processes, until this process crashes. It goes on when the body has
    /// ended.
    /// </summary>
    /// <param name="host">
    /// The host in the addresses, such as <c>orders</c>, with its port if they name one: <c>localhost:5001</c>. If
    /// several processes answer for a host, the seed chooses one for each request.
    /// </param>
    /// <param name="answer">
    /// Returns the answer. It runs in this process. An exception from it becomes an answer with status 500.
    /// </param>
    public void AnswerHttp(string host, Func<HttpRequestMessage, HttpResponseMessage> answer)
    {
        ArgumentNullException.ThrowIfNull(answer);
        AnswerHttp(host, request => Task.FromResult(answer(request)));
    }

    /// <inheritdoc cref="AnswerHttp(string, Func{HttpRequestMessage, HttpResponseMessage})" />
    public void AnswerHttp(string host, Func<HttpRequestMessage, Task<HttpResponseMessage>> answer)
    {
        ArgumentException.ThrowIfNullOrEmpty(host);
        ArgumentNullException.ThrowIfNull(answer);
        CheckThread();
        Simulation.Processes.Hosts.Add(host, new HttpServer(this, answer));
    }

    /// <summary>
    /// Creates a client for the hosts that processes answer for. Its <see cref="HttpClient.Timeout"/> counts virtual
    /// time. A request throws an <see cref="HttpRequestException"/> if nobody answers for the host, or if one of both
    /// processes is cut off.
    /// </summary>
    public HttpClient CreateHttpClient() => HttpTimeLimit.CreateClient(CreateHttpHandler(), disposeHandler: true);

    /// <summary>
    /// Creates the handler of such a client, for code that creates its clients by itself. There
    /// <see cref="HttpClient.Timeout"/> counts virtual time only if the test project sets <c>SimulateUserCode</c>.
    /// </summary>
    public HttpMessageHandler CreateHttpHandler() => new SimulatedHttpHandler(this);

    /// <summary>
    /// Adds an event to the run. A failure's message shows the last events, and the digest covers all.
    /// </summary>
    public void Log(string what) => _kernel.Tell(Name, what, isNote: true);

    /// <inheritdoc />
    public override string ToString() => Name;

    /// <summary>Connects the process to the ensemble's network.</summary>
    internal void Attach(FaultTransport transport, WireHistory history)
    {
        _faultTransport = transport;
        _ways = [.. transport.Ways.Select(way => new ConnectionRecorder(way, Name, history))];
    }

    /// <summary>
    /// The ways to the ensemble for a client that the code under test connects by itself; none without an ensemble. The
    /// way of the test's own body has no faults.
    /// </summary>
    internal IReadOnlyList<ITransport> FindWays()
    {
        if (_faultTransport is { } transport)
        {
            return [.. transport.Ways.Select(way =>
                new ConnectionRecorder(way, Name, Simulation.Record.Wire) { IsOfApplication = true })];
        }

        return Simulation.Ensemble is { } ensemble ? [ensemble.Transport] : [];
    }

    internal void End()
    {
        HasEnded = true;
        _ended.TrySetResult(true);
    }

    /// <summary>Connects its client, runs a body, and disposes the client.</summary>
    internal async Task RunWithClientAsync(Func<SimulatedProcess, Task> body, CoordinationClientOptions? options)
    {
        ICoordinationClient client = await ConnectAsync(options).ConfigureAwait(false);
        await using (client.ConfigureAwait(false))
        {
            _client = client;
            try
            {
                await body(this).ConfigureAwait(false);
            }
            catch (Exception error) when (!IsCrashed)
            {
                // Closing the client can take long. The run may end or the process crash before that.
                CheckThread();
                _kernel.Fail(new SpawnedBodyException(Name, error));
                throw;
            }
        }
    }

    /// <summary>
    /// Whether a client of this process takes a session for valid. Code that has read
    /// <see cref="ICoordinationSession.ValidUntil"/> before the session was given up early counts too.
    /// </summary>
    internal bool Believes(SessionId session) => _clients.Exists(client =>
    {
        var own = (ClientSession)client.Session;
        return own.Id == session && (own.IsValid || TimeProvider.GetTimestamp() < own.PromisedUntil);
    });

    /// <summary>
    /// Draws the rank of an item among all that are due at the same time. Each process draws from its own numbers, so a
    /// fault of one does not change the order in another.
    /// </summary>
    internal ulong DrawTie() => _ties.NextUInt64();

    /// <summary>Returns numbers for a purpose. No other process draws the same ones.</summary>
    internal SeededRandom ForkRandom(string purpose) => _kernel.Random.Fork($"{purpose} {_uniqueName}");

    /// <summary>A client of this process is called. The code before the call may have taken long.</summary>
    internal void OnCall()
    {
        if (_faultTransport is not { Faults: var faults } transport)
            return;
        if (transport.Dice.Strike(FaultKind.SlowCode, faults.SlowCode, TimeSpan.Zero, faults.MaxSlowCode) is { } time
            && time > TimeSpan.Zero)
            TimeProvider.Work(time);
    }

    /// <summary>A recipe was granted a place in a line: a lock, a permit or a leadership.</summary>
    internal void OnHeld(SessionId session, ZPath path) =>
        Simulation.Record.HeldPlaces.Add(new HeldPlace(Name, session, path.Value, Simulation.Elapsed));

    internal void Tell(string what, object? subject, long? number) => _kernel.Tell(Name, what, subject, number);

    /// <summary>Ends the run if the calling code has left the simulation.</summary>
    internal void CheckThread() => _kernel.CheckThread(Name);

    internal void Post(Action action) => TimeProvider.Post(action);

    private static InvalidOperationException NoEnsemble() =>
        new("The process has no ensemble: call Simulation.InMemory or Simulation.Cluster before Spawn.");
}
