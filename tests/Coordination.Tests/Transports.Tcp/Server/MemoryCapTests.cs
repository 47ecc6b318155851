using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports.Tcp.Server;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>
/// Clients that go to the limits of a server with little memory: it goes on serving others. Each test has a server of
/// its own. Otherwise the log of changes and the pools that earlier tests have filled would decide how much is left.
/// </summary>
public sealed class MemoryCapTests : IAsyncLifetime
{
    private const int Greedy = 8;
    private const int LongestTimeoutMs = 40_000;
    private const int LongestFrame = 0xfffff;

    private readonly CappedServer _server = new();

    public ValueTask InitializeAsync() => _server.InitializeAsync();

    public ValueTask DisposeAsync() => _server.DisposeAsync();

    [Fact]
    public async Task Clients_that_ask_for_all_they_may_and_read_nothing()
    {
        const int Children = 10_000;
        await CreateAsync("/many", [.. Enumerable.Range(0, Children).Select(i =>
            i.ToString(CultureInfo.InvariantCulture))]);

        await OverloadAsync(new GetDataRequest("/large"), requests: 1_000);
        await OverloadAsync(new GetChildrenRequest("/many"), requests: 1_000);
        await OverloadAsync(Reads(new GetDataRequest("/large")), requests: 1);

        await _server.AssertServesAsync();
    }

    [Theory, InlineData(8), InlineData(40)]
    public async Task Clients_whose_answers_together_are_larger_than_the_memory(int megabytes)
    {
        var reads = new MultiReadRequest([.. Enumerable.Repeat<IRequest>(new GetDataRequest("/large"), megabytes)]);
        List<RawClient> clients = [.. await OpenAsync(), .. await OpenAsync(), .. await OpenAsync()];
        foreach (RawClient client in clients)
            await client.RequestAsync(1, reads);
        foreach (RawClient client in clients)
            await client.WaitForByteOrEndAsync();

        await using RawClient modest = await RawClient.OpenAsync(_server.EndPoint);
        await modest.RequestAsync(1, new ExistsRequest("/large"));
        Assert.Equal(ErrorCode.Ok, (await modest.ReadHeaderAsync()).Code);
        await CloseAsync(clients);
    }

    [Fact]
    public async Task Clients_that_ask_for_lists_of_the_longest_names()
    {
        const int NameLength = 60_000;
        const int InOneFrame = 16;
        string name = new('n', NameLength - 1);
        await CreateAsync("/long", [.. Enumerable.Range('a', InOneFrame).Select(i => (char)i + name)]);

        await OverloadAsync(new GetChildrenRequest("/long"), requests: 1_000);
        await OverloadAsync(Reads(new GetChildrenRequest("/long")), requests: 10);

        await _server.AssertServesAsync();
    }

    [Fact]
    public async Task Clients_with_identities_as_long_together_as_may_be()
    {
        const int Identities = 250;
        string user = new('u', 4_100);
        List<RawClient> clients = await OpenAsync();
        foreach (RawClient client in clients)
        {
            for (int i = 0; i < Identities; i++)
                await client.RequestAsync(0, new AuthRequest("digest", Encoding.UTF8.GetBytes($"{i}{user}:")));
            for (int i = 0; i < Identities; i++)
                Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
        }

        await _server.AssertServesAsync();
        await CloseAsync(clients);
    }

    [Fact]
    public async Task Clients_that_read_no_events_are_cut_off()
    {
        const int Changes = 1_000;
        string path = "/" + new string('e', 50_000);
        await using RawClient writer = await RawClient.OpenAsync(_server.EndPoint);
        await writer.RequestAsync(1, new CreateRequest(path, default, Acl.Open, CreateMode.Persistent));
        await writer.ReadHeaderAsync();
        List<RawClient> clients = await OpenAsync();
        foreach (RawClient client in clients)
        {
            await client.RequestAsync(1, new AddWatchRequest("/", AddWatchMode.PersistentRecursive));
            await client.ReadHeaderAsync();
        }

        await ChangeAsync();
        foreach (RawClient client in clients)
            Assert.Equal(SpecialXid.Notification, (await client.ReadHeaderAsync()).Xid);
        for (int i = 0; i < Changes; i++)
            await ChangeAsync();

        // If a delivery gets its thread late, the client is cut off before another event is sent.
        foreach (RawClient client in clients)
            Assert.InRange((await client.ReadToEndAsync()).Length, 0, Changes * path.Length);
        await _server.AssertServesAsync();
        await CloseAsync(clients);

        async Task ChangeAsync()
        {
            await writer.RequestAsync(2, new SetDataRequest(path, default, -1));
            Assert.Equal(ErrorCode.Ok, (await writer.ReadHeaderAsync()).Code);
        }
    }

    [Fact]
    public async Task Clients_that_begin_the_longest_request_and_do_not_end_it()
    {
        byte[] begun = new byte[LongestFrame];
        BinaryPrimitives.WriteInt32BigEndian(begun, LongestFrame);
        List<RawClient> clients = [.. await OpenAsync(), .. await OpenAsync()];
        foreach (RawClient client in clients)
            await client.SendAsync(begun);

        await _server.AssertServesAsync();
        await CloseAsync(clients);
    }

    [Fact]
    public async Task Sockets_that_have_not_asked_for_a_session()
    {
        const int Sockets = 400; // A fiftieth of the limit, as a process has no more handles everywhere.
        byte[] begun = new byte[FrameLimits.LongestGreeting];
        BinaryPrimitives.WriteInt32BigEndian(begun, begun.Length);
        var silent = new List<RawClient>();
        for (int i = 0; i < Sockets; i++)
            silent.Add(await RawClient.DialAsync(_server.EndPoint));
        foreach (RawClient client in silent)
            await client.SendAsync(begun);

        await _server.AssertServesAsync();
        await CloseAsync(silent);
    }

    private static MultiReadRequest Reads(IRequest read) => new([.. Enumerable.Repeat(read, 1_000)]);

    private static async Task CloseAsync(IEnumerable<RawClient> clients)
    {
        foreach (RawClient client in clients)
            await client.DisposeAsync();
    }

    private async Task<List<RawClient>> OpenAsync()
    {
        var clients = new List<RawClient>();
        for (int i = 0; i < Greedy; i++)
            clients.Add(await RawClient.OpenAsync(_server.EndPoint, LongestTimeoutMs));
        return clients;
    }

    private async Task CreateAsync(string parent, string[] names)
    {
        await using RawClient client = await RawClient.OpenAsync(_server.EndPoint);
        IEnumerable<string> paths = [parent, .. names.Select(name => $"{parent}/{name}")];
        await client.RequestAsync(1, new MultiRequest([.. paths.Select(path =>
            (IRequest)new CreateRequest(path, default, Acl.Open, CreateMode.Persistent))]));
        Assert.Equal(ErrorCode.Ok, (await client.ReadHeaderAsync()).Code);
    }

    // Each reads its first answer alone, when all have asked for everything.
    private async Task OverloadAsync<T>(T request, int requests)
        where T : struct, IRequest
    {
        List<RawClient> clients = await OpenAsync();
        Task[] asking = [.. clients.Select(async client =>
        {
            for (int xid = 1; xid <= requests; xid++)
                await client.RequestAsync(xid, request);
        })];
        foreach (RawClient client in clients)
            Assert.NotNull(await client.ReadFrameAsync());
        await CloseAsync(clients);
        await Task.WhenAll(asking.Select(static async one =>
        {
            try
            {
                await one;
            }
            catch (Exception error) when (error is IOException or ObjectDisposedException)
            {
                // The server had stopped reading it.
            }
        }));
    }
}
