using System.Net;
using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>Reading the waiting answers takes a client longer than the time-out of its session.</summary>
public sealed class LongBacklogTests : IAsyncDisposable
{
    // Each answer has a megabyte, so the buffers of the sockets hold only a small part of them.
    private const int Gets = 200;

    private readonly FakeTimeProvider _time = new();
    private readonly HeldLog _log = new();
    private readonly CoordinationEnsemble _ensemble;
    private readonly CoordinationServer _server;

    public LongBacklogTests()
    {
        _ensemble = new CoordinationEnsemble(new ZnodeTree(), _log, new EnsembleOptions { TimeProvider = _time });
        _server = CoordinationServer.Start(_ensemble, new CoordinationServerOptions
        {
            EndPoint = new IPEndPoint(IPAddress.Loopback, 0),
            MaxBufferedBytes = Gets << 20,
            TimeProvider = _time,
        });
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        await _ensemble.DisposeAsync();
    }

    [Fact]
    public async Task A_client_that_reads_steadily_keeps_its_session()
    {
        await using RawClient client = await AskAsync();

        for (int xid = 1; xid <= Gets; xid++)
        {
            Assert.Equal(xid, (await client.ReadHeaderAsync()).Xid);
            _time.Advance(TimeSpan.FromMilliseconds(10));
        }

        await client.RequestAsync(Gets + 1, new ExistsRequest("/n"));
        Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
    }

    [Fact]
    public async Task The_end_of_the_connection_does_not_wait_behind_all_answers()
    {
        await using RawClient client = await AskAsync();

        _ensemble.Suspend();
        _time.Advance(TimeSpan.FromSeconds(1));
        _time.Advance(TimeSpan.FromSeconds(1));

        int answers = 0;
        while (await client.ReadFrameAsync() is not null)
            answers++;
        Assert.InRange(answers, 0, Gets / 2);
    }

    [Fact]
    public async Task The_wait_for_a_client_that_reads_nothing_counts_from_the_end_of_its_connection()
    {
        await using RawClient client = await AskAsync();
        ServerConnection connection = _server.Connections.Single();
        _ensemble.Suspend();
        Assert.Equal(TimeSpan.Zero, connection.OwesFor);

        _time.Advance(TimeSpan.FromSeconds(1));
        connection.CloseWhenSent();

        Assert.Equal(TimeSpan.FromSeconds(1), connection.OwesFor);
    }

    // The gets wait behind a write, so the server has heard all of them before it answers the first.
    private async Task<RawClient> AskAsync()
    {
        RawClient client =
            await _log.CommitUntilAsync(_ensemble, RawClient.OpenAsync(_server.EndPoint, timeoutMs: 1_000));
        await client.RequestAsync(0, new CreateRequest("/n", new byte[1_000_000], Acl.Open, CreateMode.Persistent));
        for (int xid = 1; xid <= Gets; xid++)
            await client.RequestAsync(xid, new GetDataRequest("/n"));
        while (_server.Connections.Single().Outstanding <= Gets)
            await Task.Yield();
        await _log.CommitUntilAsync(_ensemble, client.ReadHeaderAsync());
        return client;
    }
}
