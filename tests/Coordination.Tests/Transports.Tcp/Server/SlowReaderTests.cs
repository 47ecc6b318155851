using System.Net;
using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>What waits for a client that asks for much, or reads little.</summary>
public sealed class SlowReaderTests
{
    private const int Large = 100_000;

    [Fact]
    public async Task A_client_that_asks_for_more_at_once_than_may_wait_gets_all_of_it_in_order()
    {
        await using TcpWorld world = TcpWorld.Start(o => (o.HighWaterBytes, o.MaxBufferedBytes) = (4_096, 10 * Large));
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        await client.RequestAsync(0, new CreateRequest("/n", new byte[Large], Acl.Open, CreateMode.Persistent));
        await client.ReadHeaderAsync();
        await client.RequestAsync(0, new AddWatchRequest("/n", AddWatchMode.Persistent));
        await client.ReadHeaderAsync();

        // The write's event and answer stand before the reads, which so wait in line behind them. The server takes no
        // more while so much waits: what is asked for has to be read beside the asking.
        Task asking = AskAsync(client);
        for (int xid = 1; xid <= 200; xid += 2)
        {
            Assert.Equal(Coordination.Protocol.SpecialXid.Notification, (await client.ReadHeaderAsync()).Xid);
            Assert.Equal((xid, ErrorCode.Ok), await ReadAsync(client));
            Assert.Equal((xid + 1, ErrorCode.Ok), await ReadAsync(client));
        }

        await asking;

        static async Task AskAsync(RawClient client)
        {
            for (int xid = 1; xid <= 200; xid += 2)
            {
                await client.RequestAsync(xid, new SetDataRequest("/n", new byte[Large], -1));
                await client.RequestAsync(xid + 1, new GetDataRequest("/n"));
            }
        }
    }

    [Fact]
    public async Task A_multi_read_whose_answer_is_too_long_is_refused_and_the_connection_kept()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxAnswerBytes = 10 * Large);
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        await client.RequestAsync(1, new CreateRequest("/n", new byte[Large], Acl.Open, CreateMode.Persistent));
        await client.ReadHeaderAsync();

        await client.RequestAsync(2, Reads(count: 9));
        await client.RequestAsync(3, Reads(count: 1_000));
        await client.RequestAsync(4, new PingRequest());

        Assert.Equal((2, ErrorCode.Ok), await ReadAsync(client));
        Assert.Equal((3, ErrorCode.MarshallingError), await ReadAsync(client));
        Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
    }

    [Fact]
    public async Task A_list_that_is_too_long_is_refused_with_its_size_and_the_limit()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxAnswerBytes = 300_000);
        await using CoordinationClient client = await world.ConnectAsync();
        await client.CreateAsync("/p");
        for (char name = 'a'; name < 'k'; name++)
            await client.CreateAsync("/p/" + new string(name, 40_000), mode: CreateMode.Ephemeral);

        RequestRejectedException list =
            await Assert.ThrowsAsync<RequestRejectedException>(async () => await client.GetChildrenAsync("/p"));
        RequestRejectedException own =
            await Assert.ThrowsAsync<RequestRejectedException>(async () => await client.GetEphemeralsAsync("/p"));

        Assert.Equal((ErrorCode.MarshallingError, ErrorCode.MarshallingError), (list.Code, own.Code));
        Assert.Contains("400,128 bytes long and at most 300,000", list.Message, StringComparison.Ordinal);
        Assert.Contains("400,438 bytes long and at most 300,000", own.Message, StringComparison.Ordinal);
        Assert.NotNull(await client.ExistsAsync("/p"));
        Assert.Equal(1, world.Server.Counters.Handshakes);
    }

    [Fact]
    public async Task A_tree_whose_lists_may_not_wait_together_is_listed_one_by_one()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.MaxBufferedBytes = 300_000);
        await using CoordinationClient client = await world.ConnectAsync();
        for (char parent = 'a'; parent < 'k'; parent++)
        {
            var children = client.Transaction().Create($"/{parent}");
            for (int i = 0; i < 1_000; i++)
                children.Create($"/{parent}/{i}");
            await children.CommitAsync();
        }

        int existing = 0;
        await foreach (WatchEvent change in client.WatchAsync("/", new() { Recursive = true, IncludeExisting = true }))
        {
            existing += change.Type == WatchEventType.Existing ? 1 : 0;
            if (change.Type == WatchEventType.Synced)
                break;
        }

        Assert.Equal(world.Ensemble.ZnodeCount, existing);
    }

    [Fact]
    public async Task Large_writes_that_a_log_has_not_committed_are_no_more_than_may_wait()
    {
        var log = new HeldLog();
        await using var ensemble = new CoordinationEnsemble(new ZnodeTree(), log);
        await using CoordinationServer server = CoordinationServer.Start(ensemble, new CoordinationServerOptions
        {
            EndPoint = new IPEndPoint(IPAddress.Loopback, 0),
            MaxBufferedBytes = 10 * Large,
        });
        await using RawClient client = await log.CommitUntilAsync(ensemble, RawClient.OpenAsync(server.EndPoint));

        Task asking = AskAsync(client);
        ServerConnection connection = server.Connections.Single();
        // The connection also stops reading when its turn is over.
        while (connection.IsReading || connection.Outstanding < 10)
            await Task.Yield();
        Assert.Equal(10, connection.Outstanding);

        for (int xid = 1; xid <= 100; xid++)
            Assert.Equal((xid, ErrorCode.NoNode), await log.CommitUntilAsync(ensemble, ReadAsync(client)));
        await asking;

        static async Task AskAsync(RawClient client)
        {
            for (int xid = 1; xid <= 100; xid++)
                await client.RequestAsync(xid, new SetDataRequest("/n", new byte[Large], -1));
        }
    }

    [Fact]
    public async Task A_connection_that_ends_has_room_for_whatever_it_is_told()
    {
        await using TcpWorld world = TcpWorld.Start(o => o.HighWaterBytes = 4_096);
        await using RawClient client = await RawClient.OpenAsync(world.Server.EndPoint);
        await client.RequestAsync(1, new CreateRequest("/n", new byte[1_000_000], Acl.Open, CreateMode.Persistent));
        await client.ReadHeaderAsync();
        for (int xid = 2; xid < 100; xid++)
            await client.RequestAsync(xid, new GetDataRequest("/n"));
        ServerConnection connection = world.Server.Connections.Single();
        while (connection.IsReading)
            await Task.Yield();
        var change = new WatchEvent(WatchEventType.NodeCreated, "/" + new string('n', 5_000));
        while (!connection.IsFull)
            connection.OnEvent(change);

        connection.OnClosed(Coordination.Transports.CloseReason.Disconnected);

        Assert.False(connection.IsFull); // Else its delivery would try again without end.
    }

    [Fact]
    public async Task A_client_whose_session_is_over_while_it_reads_nothing_is_sent_away()
    {
        var time = new Microsoft.Extensions.Time.Testing.FakeTimeProvider();
        await using TcpWorld world = TcpWorld.Start(
            o => (o.HighWaterBytes, o.TimeProvider) = (4_096, time), o => o.TimeProvider = time);
        await using CoordinationClient writer = await CoordinationClient.ConnectAsync(world.Ensemble.Transport);
        await writer.CreateAsync("/n", new byte[1_000_000]);
        await using RawClient stuck = await RawClient.OpenAsync(world.Server.EndPoint, timeoutMs: 1_000);
        await stuck.RequestAsync(1, new AddWatchRequest("/n", AddWatchMode.Persistent));
        await stuck.ReadHeaderAsync();
        for (int xid = 2; xid < 60; xid++)
        {
            await stuck.RequestAsync(xid, new SetDataRequest("/n", new byte[100], -1));
            await stuck.RequestAsync(xid, new MultiReadRequest([new GetDataRequest("/n")]));
        }

        while (world.Server.SocketCount > 0)
        {
            time.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Yield();
        }
    }

    private static MultiReadRequest Reads(int count) =>
        new([.. Enumerable.Repeat<IRequest>(new GetDataRequest("/n"), count)]);

    private static async Task<(int Xid, ErrorCode Code)> ReadAsync(RawClient client)
    {
        Coordination.Protocol.ReplyHeader header = await client.ReadHeaderAsync();
        return (header.Xid, header.Code);
    }
}
