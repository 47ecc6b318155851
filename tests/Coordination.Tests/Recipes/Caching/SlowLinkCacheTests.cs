using Coordination.Recipes.Caching;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Tree.Operations;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Caching;

public sealed class SlowLinkCacheTests
{
    private const int Znodes = 2_000;
    private const double BytesPerSecond = 5e6;

    /// <summary>The load takes 16 s, and the session's time-out is 10 s.</summary>
    [Fact]
    public Task A_long_load_leaves_room_for_heartbeats() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        await using CoordinationClient writer = await ConnectAsync(ensemble.Transport);
        await writer.CreateAsync("/large");
        for (int i = 0; i < Znodes; i++)
            await writer.CreateAsync($"/large/{i}", new byte[40_000]);
        await using CoordinationClient reader = await ConnectAsync(new SlowLink(ensemble.Transport, time));
        ICoordinationSession session = reader.Session;

        await using ZnodeCache cache = await reader.CacheAsync("/large", cancellationToken: session.Lost);

        Assert.Equal(Znodes + 1, cache.Current.Count);
        Assert.True(session.IsValid);

        ValueTask<CoordinationClient> ConnectAsync(ITransport transport) => CoordinationClient.ConnectAsync(
            transport, new CoordinationClientOptions { TimeProvider = time, Random = simulation.Random });
    });

    private sealed class SlowLink(ITransport inner, SimulatedTimeProvider time) : ITransport
    {
        public ITransportConnection Open(IConnectionSink sink) => new SlowConnection(inner, sink, time);
    }

    /// <summary>Passes everything on in order, each answer after the time that its bytes need.</summary>
    private sealed class SlowConnection(ITransport transport, IConnectionSink sink, SimulatedTimeProvider time)
        : RelayedConnection(transport, sink)
    {
        private readonly long _began = time.GetTimestamp();
        private TimeSpan _busyUntil;

        public override void Send<T>(in RequestHeader header, in T request) => Inner.Send(header, request);

        public override bool TryProveAlive() => false;

        public override void OnAnswer(int xid, in Answer<Response> answer)
        {
            Answer<Response> kept = answer;
            Pass(ResponseSize.Of(answer.Body), () => Sink.OnAnswer(xid, kept));
        }

        public override void OnEvent(WatchEvent change) => Pass(100, () => Sink.OnEvent(change));

        private void Pass(long bytes, Action tell)
        {
            TimeSpan now = time.GetElapsedTime(_began);
            _busyUntil = (_busyUntil > now ? _busyUntil : now) + TimeSpan.FromSeconds(bytes / BytesPerSecond);
            time.Post(new ActionWorkItem(tell), _busyUntil - now);
        }
    }
}
