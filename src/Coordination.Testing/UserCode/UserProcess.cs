using System.Diagnostics;
using Coordination.Transports;
using Coordination.Transports.Tcp.Client;
using Coordination.Work;

namespace Coordination.Testing.UserCode;

/// <summary>A simulated process as its rewritten code uses it.</summary>
internal sealed class UserProcess : Simulator
{
    /// <summary>
    /// How long code gives way that does so in a loop. Without it the loop would go on for ever at one moment, and the
    /// code that it waits for could be due later.
    /// </summary>
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(1);

    private readonly SimulatedProcess _process;
    private readonly SimulationKernel _kernel;

    public UserProcess(SimulatedProcess process, SimulationKernel kernel)
    {
        _process = process;
        _kernel = kernel;
        Random = process.ForkRandom("code of");
        Context = new ProcessContext(this);
        Scheduler = new ProcessScheduler(this);
    }

    /// <inheritdoc />
    public override SimulatedTimeProvider Clock => _process.TimeProvider;

    /// <summary>The numbers that the code draws.</summary>
    public SeededRandom Random { get; }

    /// <summary>Continues awaits in items of this process.</summary>
    public ProcessContext Context { get; }

    /// <summary>Runs tasks in items of this process.</summary>
    public ProcessScheduler Scheduler { get; }

    /// <inheritdoc cref="SimulatedProcess.IsCrashed" />
    public bool IsCrashed => _process.IsCrashed;

    /// <summary>
    /// The files of its machine. Code that has crashed its own process runs on to its next wait, and gets a copy.
    /// </summary>
    public MachineFiles Files => IsCrashed ? field ??= new MachineFiles(Random, _process.Files) : _process.Files;

    /// <summary>The semaphores of the run, which all its processes share.</summary>
    public RunSemaphores Semaphores => _kernel.Semaphores;

    /// <summary>The stopwatches of the run, which all its processes share.</summary>
    public Dictionary<Stopwatch, VirtualStopwatch> Stopwatches => _kernel.Stopwatches;

    /// <summary>
    /// Runs an action in an item of this process. On a thread outside of the simulation it ends the run. There it must
    /// not throw, because nothing would catch the exception.
    /// </summary>
    public void Post(Action action)
    {
        if (_kernel.IsOnThread)
            _process.Post(action);
        else
            _kernel.Fail(new SimulationEscapedException(_process.Name));
    }

    /// <summary>
    /// Does the same as <see cref="Post"/>. The action sees the AsyncLocal values of the calling code.
    /// </summary>
    public void PostWithContext(Action action)
    {
        ExecutionContext? context = ExecutionContext.Capture();
        Post(context is null ? action : () => ExecutionContext.Run(context, _ => action(), state: null));
    }

    /// <summary>
    /// Blocks the calling code, as a thread of its own would. All other code goes on until the callback is called.
    /// </summary>
    /// <param name="register">Takes the callback that ends the wait.</param>
    public void Block(Action<Action> register)
    {
        _kernel.CheckThread(_process.Name);
        SlowWork wait = _kernel.NewSlowWork();
        register(() => Post(wait.Execute));
        wait.Wait();
    }

    /// <summary>
    /// Lets virtual time pass inside the calling code. Zero gives the turn to other code, for a short time. An infinite
    /// time ends with the run.
    /// </summary>
    public void Sleep(TimeSpan time)
    {
        if (time == TimeSpan.Zero)
            Clock.Work(Turn);
        else if (time == Timeout.InfiniteTimeSpan)
            Block(static _ => { });
        else
            _process.Work(time);
    }

    /// <summary>Sends an HTTP request to a process of the simulation.</summary>
    public Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
        HttpExchange.SendAsync(_process, request, cancellationToken);

    /// <summary>Ends the run with an error that no caller can catch.</summary>
    public void Fail(Exception error) => _kernel.Fail(new SpawnedBodyException(_process.Name, error));

    /// <summary>Ends the run because the simulation cannot do what the code asks for.</summary>
    /// <param name="what">What the process does and what it should do instead, without a subject.</param>
    public NotSupportedException Refuse(string what)
    {
        var error = new NotSupportedException($"Process '{_process.Name}' {what}");
        _kernel.Fail(error);
        return error;
    }

    /// <summary>The transport of a client whose application would start a replica of its own.</summary>
    public ITransport TransportInsteadOfReplica => _process.FindWays() is [{ } first, ..]
        ? first
        : throw Refuse("starts a replica. Call Simulation.Cluster before Spawn, and its clients connect there.");

    /// <inheritdoc />
    public override void DrawRandom(Span<byte> bytes) => Random.NextBytes(bytes);

    /// <inheritdoc />
    public override void OnHeld(SessionId session, ZPath path) => _process.OnHeld(session, path);

    /// <summary>Notes the exception for the story of a failure. A failed assertion is that failure.</summary>
    public override void OnCaught(Exception error)
    {
        if (CaughtException.FindAssertion(error) is { } assertion)
            Fail(assertion);
        else
            _process.Simulation.Record.AddCaught(_process.Name, error);
    }

    /// <summary>
    /// Connects a client of an application to the ensemble of the simulation, whatever its transport is. A client with
    /// a simulated clock was made for the simulation, and keeps its transports.
    /// </summary>
    public override IReadOnlyList<ITransport> Connect(
        IReadOnlyList<ITransport> transports, CoordinationClientOptions options)
    {
        if (options.TimeProvider is { } clock && clock != AmbientClock.Instance && !clock.IsReal())
            return transports;
        options.TimeProvider = Clock;
        options.Random = new SeededRandom(Random.NextUInt64());
        options.MostBrokenConnections = null; // Here faults strike at single messages, and no request is to blame.
        IReadOnlyList<ITransport> ways = _process.FindWays();
        if (ways.Count == 0 && transports.Any(transport => transport is TcpTransport))
            throw Refuse("connects to a real server. Call Simulation.InMemory or Simulation.Cluster before Spawn.");
        if (ways.Count == 0)
            return transports;
        if (options.Chroot.IsRoot)
            options.Chroot = transports[0].Chroot;
        return ways;
    }
}
