using static Coordination.Interop.Tests.Tcp.RealWatches;

namespace Coordination.Interop.Tests.Tcp;

/// <summary>
/// Apache ZooKeeper sends no event of a znode that the client cannot read (CVE-2024-23944). So a recursive watch does
/// not show every change of a list of children.
/// </summary>
public sealed class UnreadableZnodeTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    private static CreateOptions Hidden =>
        new() { Acl = [new Acl(Permissions.Create, new AuthId("world", "anyone"))] };

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_watch_of_children_beside_a_recursive_stream_fires_for_it(bool reconnects)
    {
        await using var proxy = new CuttableProxy(real.ConnectString);
        await using CoordinationClient client = await ConnectAsync(proxy.ConnectString);
        ZPath path = await MakeAsync(client);
        await using IAsyncEnumerator<WatchEvent> recursive = await WatchAsync(client, path, isRecursive: true);
        await client.CreateAsync(path / "open");
        await NextAsync(recursive);
        using var children = new OneShotWatch(client.TimeProvider);
        await client.GetChildrenAsync(path, new ReadOptions { Watch = children });
        if (reconnects)
            await MissChangeAsync(proxy, path, recursive);

        await client.CreateAsync(path / "hidden", options: Hidden);

        Assert.Equal(WatchEventType.NodeChildrenChanged, (await FiredAsync(children)).Type);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_plain_stream_beside_a_recursive_one_hears_of_it_if_the_server_keeps_both(bool reconnects)
    {
        await using var proxy = new CuttableProxy(real.ConnectString);
        await using CoordinationClient client = await ConnectAsync(proxy.ConnectString);
        ZPath path = await MakeAsync(client);
        await using IAsyncEnumerator<WatchEvent> recursive = await WatchAsync(client, path, isRecursive: true);
        await using IAsyncEnumerator<WatchEvent> plain = await WatchAsync(client, path, isRecursive: false);
        if (reconnects)
            await MissChangeAsync(proxy, path, plain);

        await client.CreateAsync(path / "hidden", options: Hidden);
        await client.SetAsync(path, "1"u8.ToArray());

        if (real.Version >= new Version(3, 9))
            Assert.Equal(WatchEventType.NodeChildrenChanged, (await NextAsync(plain)).Type);
        Assert.Equal(WatchEventType.NodeDataChanged, (await NextAsync(plain)).Type);
    }

    [Fact]
    public async Task A_recursive_stream_at_it_goes_on_after_a_reconnect()
    {
        await using var proxy = new CuttableProxy(real.ConnectString);
        await using CoordinationClient client = await ConnectAsync(proxy.ConnectString);
        ZPath path = await client.CreateAsync(await MakeAsync(client) / "hidden", options: Hidden);
        ZPath open = await client.CreateAsync(path / "open");
        await using IAsyncEnumerator<WatchEvent> recursive = await WatchAsync(client, path, isRecursive: true);

        await MissChangeAsync(proxy, open, recursive);

        Assert.Equal((WatchEventType.Changed, path), (recursive.Current.Type, recursive.Current.Path));
        await client.SetAsync(open, "1"u8.ToArray());
        Assert.Equal(open, (await NextAsync(recursive)).Path);
    }

    private async Task MissChangeAsync(CuttableProxy proxy, ZPath path, IAsyncEnumerator<WatchEvent> stream)
    {
        await using CoordinationClient near = await ConnectAsync(real.ConnectString);
        proxy.Cut();
        await near.SetAsync(path, "0"u8.ToArray());
        proxy.Heal();
        Assert.True((await NextAsync(stream)).Coalesced);
    }
}
