using Coordination.Tests.Client.Scripted;
using Coordination.Transports;

namespace Coordination.Tests.Client;

/// <summary>
/// Clients of an ensemble in memory, all on one thread and one manual clock; or of a replica: see
/// <see cref="ServedEnsemble.IsReplicated"/>.
/// </summary>
internal sealed class InMemoryClient
{
    public InMemoryClient() => Ensemble = ServedEnsemble.Start(Clock);

    public ManualClock Clock { get; } = new();

    public ServedEnsemble Ensemble { get; }

    /// <summary>
    /// Connects as over a network: for the client an ensemble that was disposed is out of reach, and may come back.
    /// </summary>
    public CoordinationClient Connect(Action<CoordinationClientOptions>? configure = null) =>
        ConnectOver(new PlainTransport(Ensemble.Transport), configure);

    public CoordinationClient ConnectOver(ITransport transport, Action<CoordinationClientOptions>? configure = null)
    {
        var options = new CoordinationClientOptions { TimeProvider = Clock, Random = new Random(1) };
        configure?.Invoke(options);
        var client = CoordinationClient.Start([transport], options);
        Clock.RunPosted();
        Assert.Equal(ConnectionState.Connected, client.State);
        return client;
    }

    public void PassUntilConnected(CoordinationClient client)
    {
        for (int i = 0; i < 1_000 && client.State != ConnectionState.Connected; i++)
            Clock.PassMs(10);
        Assert.Equal(ConnectionState.Connected, client.State);
    }

    /// <summary>Afterwards each lease follows the znodes that it stands on, also if nobody asks for its loss.</summary>
    public void PassUntilLeasesFollow()
    {
        for (int look = 0; look < 2; look++)
            Clock.PassMs(20);
    }

    public T Finish<T>(ValueTask<T> call)
    {
        Clock.RunPosted();
        Assert.True(call.IsCompleted, "The call has not completed.");
        return call.GetAwaiter().GetResult();
    }

    /// <summary>The result of a call that has completed at once.</summary>
    public static T Take<T>(ValueTask<T> call)
    {
        Assert.True(call.IsCompletedSuccessfully);
        return call.GetAwaiter().GetResult();
    }

    public void Finish(ValueTask call)
    {
        Clock.RunPosted();
        Assert.True(call.IsCompleted, "The call has not completed.");
        call.GetAwaiter().GetResult();
    }

    /// <summary>What a call ends with that does not end well.</summary>
    public Exception Fails(ValueTask call)
    {
        Clock.RunPosted();
        Assert.True(call.IsCompleted, "The call has not completed.");
        return Assert.ThrowsAny<Exception>(() => call.GetAwaiter().GetResult());
    }

    public RequestRejectedException Rejects<T>(ValueTask<T> call)
    {
        Clock.RunPosted();
        Assert.True(call.IsCompleted, "The call has not completed.");
        return Assert.ThrowsAny<RequestRejectedException>(() => call.GetAwaiter().GetResult());
    }

    private sealed class PlainTransport(ITransport transport) : ITransport
    {
        public ITransportConnection Open(IConnectionSink sink) => transport.Open(sink);
    }
}
