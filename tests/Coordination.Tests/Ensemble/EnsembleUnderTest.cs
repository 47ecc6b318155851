using Coordination.Ensemble;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Tree;

namespace Coordination.Tests.Ensemble;

/// <summary>An ensemble on the test's own thread, and clients that speak to it without a client library.</summary>
internal sealed class EnsembleUnderTest
{
    private readonly ICommandLog _log;

    public EnsembleUnderTest(
        Action<EnsembleOptions>? configure = null, Func<SteppedTime, ICommandLog>? log = null, ZnodeTree? tree = null)
    {
        tree ??= new ZnodeTree();
        byte drawn = 0;
        var options = new EnsembleOptions { TimeProvider = Time, DrawRandom = bytes => bytes.Fill(++drawn) };
        configure?.Invoke(options);
        _log = log?.Invoke(Time) ?? new VolatileLog(Time, tree.LastZxid);
        Ensemble = new CoordinationEnsemble(tree, _log, options);
    }

    public SteppedTime Time { get; } = new();

    public CoordinationEnsemble Ensemble { get; }

    /// <summary>The log of an ensemble from <see cref="Delayed"/>.</summary>
    public DelayedLog Log => (DelayedLog)_log;

    /// <summary>Creates an ensemble with a <see cref="DelayedLog"/>.</summary>
    public static EnsembleUnderTest Delayed(Action<EnsembleOptions>? configure = null) =>
        new(configure, static time => new DelayedLog(time));

    /// <summary>A connection that has not asked for a session.</summary>
    public ClientUnderTest Accept(ConnectionOrigin? origin = null)
    {
        var client = new ClientUnderTest(Time, sink => Ensemble.Accept(sink, origin ?? ConnectionOrigin.InProcess));
        Time.RunPosted();
        return client;
    }

    /// <summary>A client with a new session.</summary>
    public ClientUnderTest Connect(int timeoutMs = 10_000, ConnectionOrigin? origin = null) =>
        Accept(origin).Connect(
            new ConnectRequest(SessionId.None, default, timeoutMs, Zxid.None, AcceptsReadOnly: false));

    /// <summary>A client that takes the session of another up.</summary>
    public ClientUnderTest Reconnect(ClientUnderTest lost, Zxid? seen = null) => Accept().Connect(new ConnectRequest(
        lost.Session, lost.Password, 10_000, seen ?? Zxid.None, AcceptsReadOnly: false));

    /// <summary>Lets time pass, tick by tick.</summary>
    public void Pass(int milliseconds) =>
        Time.Pass(TimeSpan.FromMilliseconds(milliseconds), TimeSpan.FromMilliseconds(10));
}
