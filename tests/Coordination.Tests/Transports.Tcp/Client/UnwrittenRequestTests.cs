using System.Buffers;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;

namespace Coordination.Tests.Transports.Tcp.Client;

/// <summary>The heap is full when the client writes its first set with data into its buffer.</summary>
public sealed class UnwrittenRequestTests
{
    [Fact]
    public async Task The_request_is_repeated_in_its_turn_on_a_new_connection()
    {
        await using TcpWorld world = TcpWorld.Start();
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(new OnceFull(world.Transport()), TcpWorld.Patient);
        byte[][] values = [[], [1], []];

        Stat[] stats = await Task.WhenAll(values.Select(value => client.SetAsync(ZPath.Root, value).AsTask()));

        Assert.Equal([1, 2, 3], stats.Select(stat => stat.Version));
        Assert.Equal(2, world.Server.Counters.Handshakes);
    }

    [Fact]
    public async Task One_that_is_too_long_anyway_is_refused_on_the_same_connection()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxFrameBytes = 1_024);
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(new OnceFull(world.Transport()), TcpWorld.Patient);

        RequestRejectedException error = await Assert.ThrowsAsync<RequestRejectedException>(
            async () => await client.SetAsync(ZPath.Root, new byte[1_024]));

        Assert.Equal(ErrorCode.BadArguments, error.Code);
        Assert.Equal(1, world.Server.Counters.Handshakes);
    }

    private sealed class OnceFull(ITransport inner) : ITransport
    {
        private int _opened;

        public ITransportConnection Open(IConnectionSink sink) =>
            _opened++ == 0 ? new Connection(inner, sink) : inner.Open(sink);
    }

    private sealed class Connection(ITransport inner, IConnectionSink sink) : RelayedConnection(inner, sink)
    {
        public override void Send<T>(in RequestHeader header, in T request)
        {
            if (request is SetDataRequest { Data.IsEmpty: false } set)
                Inner.Send(header, set with { Data = new Unwritable(set.Data.Length).Memory });
            else
                Inner.Send(header, request);
        }

        public override void OnEvent(WatchEvent change) => Sink.OnEvent(change);
    }

    private sealed class Unwritable(int length) : MemoryManager<byte>
    {
        public override Memory<byte> Memory => CreateMemory(length);

        public override Span<byte> GetSpan() => throw new InsufficientMemoryException(); // .NET throws its base class.

        public override MemoryHandle Pin(int elementIndex = 0) => throw new NotSupportedException();

        public override void Unpin() => throw new NotSupportedException();

        protected override void Dispose(bool disposing)
        {
            // It owns nothing.
        }
    }
}
