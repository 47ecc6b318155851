using Coordination.Ensemble;
using Coordination.Transports;
using Coordination.Tree;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Testing;

/// <summary>An ensemble in memory, in a process of its own.</summary>
internal sealed class InMemoryServer : IServers
{
    private readonly LateLog? _lateLog; // Null if the ensemble orders commands at once.
    private readonly CoordinationEnsemble _ensemble;

    public InMemoryServer(
        SimulatedProcess process,
        SeededRandom random,
        EnsembleOptions? options,
        bool remembersAnswers,
        OrderedCommands ordered,
        LogFaults? logFaults)
    {
        Leader = process;
        Ordered = ordered;
        options ??= new EnsembleOptions { LoggerFactory = NullLoggerFactory.Instance };
        options.TimeProvider = process.TimeProvider;
        options.DrawRandom = random.NextBytes;
        var log = new RecordedLog(process.TimeProvider, ordered);
        _lateLog = logFaults is null ? null : new LateLog(log, process.TimeProvider, random.Fork("log"), logFaults);
        _ensemble = new CoordinationEnsemble(NewTree(), (ICommandLog?)_lateLog ?? log, options);
        _lateLog?.Ensemble = _ensemble;
        Transport = new DirectTransport(
            _ensemble, ConnectionOrigin.InProcess with { RemembersAnswers = remembersAnswers });
        var end = new ServerEnd(Transport, process.TimeProvider, process) { Ensemble = () => _ensemble };
        Ends = [() => end];
    }

    /// <summary>The settings of its tree, for tests that change them before the first command.</summary>
    public TreeSettings Settings { get; } = new();

    public SimulatedProcess Leader { get; }

    public IReadOnlyList<SimulatedProcess> Processes => [Leader];

    public IReadOnlyList<CoordinationEnsemble> Running => [_ensemble];

    public bool IsComplete => true;

    public OrderedCommands Ordered { get; }

    public ITransport Transport { get; }

    public IReadOnlyList<Func<ServerEnd>> Ends { get; }

    public ZnodeTree NewTree() => new(Settings);

    /// <summary>Does nothing: an ensemble in memory would forget everything.</summary>
    public void Suffer(ScheduledFault fault)
    {
    }

    /// <summary>Ends the faults of the log.</summary>
    public void StopFaults() => _lateLog?.StopFaults();

    private sealed class DirectTransport(CoordinationEnsemble ensemble, ConnectionOrigin origin) : ITransport
    {
        public ITransportConnection Open(IConnectionSink sink) => ensemble.Accept(sink, origin);
    }
}
