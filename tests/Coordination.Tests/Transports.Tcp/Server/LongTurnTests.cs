using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Transports.Tcp.Server;

public sealed class LongTurnTests
{
    private const int Requests = 200;

    [Theory, InlineData(false), InlineData(true)]
    public async Task Costly_reads_that_come_together_are_answered_in_several_turns(bool usesOwnThreads)
    {
        var time = new CostlyTime();
        await using var world = TcpWorld.Start(
            options => (options.TimeProvider, options.UsesOwnThreads) = (time, usesOwnThreads));
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        using CostlyTime released = time.Begin(); // Before the server stops, also after a failure.

        using var frames = new JuteWriter();
        var count = new GetAllChildrenNumberRequest("/");
        for (int xid = 1; xid <= Requests; xid++)
            RequestEncoder.Write(frames, WireDialect.Apache, new RequestHeader(xid, 0), count);
        await client.SendAsync(frames.WrittenMemory);

        // The server cannot come to the last request before the release. So this answer has left after a turn.
        Assert.Equal(1, (await client.ReadHeaderAsync()).Xid);
        time.Release();
        for (int xid = 2; xid <= Requests; xid++)
            Assert.Equal(xid, (await client.ReadHeaderAsync()).Xid);
        Assert.True(time.HasHeld);
    }

    /// <summary>After it has begun, 11 ms pass between two looks, and the hundredth look waits.</summary>
    private sealed class CostlyTime : TimeProvider, IDisposable
    {
        private readonly ManualResetEventSlim _released = new();
        private volatile bool _hasBegun;
        private int _looks;

        public bool HasHeld => Volatile.Read(ref _looks) >= Requests / 2;

        public override long TimestampFrequency => 1_000;

        public CostlyTime Begin()
        {
            _hasBegun = true;
            return this;
        }

        public void Release() => _released.Set();

        public override long GetTimestamp()
        {
            int looks = _hasBegun ? Interlocked.Increment(ref _looks) : 0;
            if (looks == Requests / 2)
                _released.Wait();
            return 1 + (11L * looks);
        }

        public void Dispose() => Release();
    }
}
