using Coordination.Recipes.Caching;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Tree.Operations;
using Coordination.Work;

namespace Coordination.Tests.Recipes.Caching;

public sealed class SlowLinkCacheTests
{
    private const int Znodes = 9_000;
    private const double BytesPerSecond = 5e6;

    /// <summary>The load takes 18 s, and the session's time-out is 10 s.</summary>
    [Fact]
    public Task A_long_load_leaves_room_for_heartbeats() => Simulation.RunAsync(1, async simulation =>
    {
        SimulatedTimeProvider time = simulation.TimeProvider;
        await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start(new() { TimeProvider = time });
        await using CoordinationClient writer = await ConnectAsync(ensemble.Transport);
        await writer.CreateAsync("/large");
        for (int i = 0; i < Znodes; i++)
            await writer.CreateAsync($"/large/{i}", new byte[10_000]);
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
        public ITransportConnection Open(IConnectionSink sink) => new Queued(inner.Open(new SlowSink(sink, time)));
    }

    /// <summary>Answers no request at once, so that each passes the sink.</summary>
    private sealed class Queued(ITransportConnection inner) : ITransportConnection
    {
        public void Connect(in ConnectRequest request) => inner.Connect(request);

        public bool TryExecute<T, R>(in RequestHeader header, in T request, out Answer<R> answer)
            where T : struct, IRequest<R>
            where R : Response
        {
            answer = default;
            return false;
        }

        public void Send<T>(in RequestHeader header, in T request)
            where T : struct, IRequest => inner.Send(header, request);

        public bool TryProveAlive() => false;

        public void Dispose() => inner.Dispose();
    }

    /// <summary>Passes everything on in order, each answer after the time that its bytes need.</summary>
    private sealed class SlowSink(IConnectionSink inner, SimulatedTimeProvider time) : IConnectionSink
    {
        private readonly long _began = time.GetTimestamp();
        private TimeSpan _busyUntil;

        public void OnConnected(in ConnectResponse answer) => inner.OnConnected(answer);

        public void OnAnswer(int xid, in Answer<Response> answer)
        {
            Answer<Response> kept = answer;
            Pass(ResponseSize.Of(answer.Body), () => inner.OnAnswer(xid, kept));
        }

        public void OnEvent(WatchEvent change) => Pass(100, () => inner.OnEvent(change));

        public void OnClosed(CloseReason why) => Pass(100, () => inner.OnClosed(why));

        private void Pass(long bytes, Action tell)
        {
            TimeSpan now = time.GetElapsedTime(_began);
            _busyUntil = (_busyUntil > now ? _busyUntil : now) + TimeSpan.FromSeconds(bytes / BytesPerSecond);
            time.Post(new ActionWorkItem(tell), _busyUntil - now);
        }
    }
}
