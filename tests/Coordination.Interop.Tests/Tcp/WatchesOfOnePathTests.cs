using static Coordination.Interop.Tests.Tcp.RealWatches;

namespace Coordination.Interop.Tests.Tcp;

/// <summary>
/// One client watches one path in several ways at the real Apache ZooKeeper, which before 3.9 keeps the last way only
/// (ZOOKEEPER-4466).
/// </summary>
public sealed class WatchesOfOnePathTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Trap_a_plain_and_a_recursive_stream_both_hear_everything(bool isRecursiveFirst)
    {
        await using CoordinationClient client = await ConnectAsync(real.ConnectString);
        ZPath path = await MakeAsync(client);
        await using IAsyncEnumerator<WatchEvent> first = await WatchAsync(client, path, isRecursiveFirst);
        await using IAsyncEnumerator<WatchEvent> second = await WatchAsync(client, path, !isRecursiveFirst);

        await ChangeAsync(client, path);

        Assert.Equal(ToldTo(isRecursiveFirst), await ReadAsync(first, path));
        Assert.Equal(ToldTo(!isRecursiveFirst), await ReadAsync(second, path));
    }

    [Theory]
    [InlineData(true, true)]
    [InlineData(true, false)]
    [InlineData(false, true)]
    [InlineData(false, false)]
    public async Task Trap_a_stream_hears_everything_after_the_other_has_left(bool isRecursive, bool isFirst)
    {
        await using CoordinationClient client = await ConnectAsync(real.ConnectString);
        ZPath path = await MakeAsync(client);
        IAsyncEnumerator<WatchEvent>? leaves = isFirst ? null : await WatchAsync(client, path, !isRecursive);
        await using IAsyncEnumerator<WatchEvent> stays = await WatchAsync(client, path, isRecursive);
        leaves ??= await WatchAsync(client, path, !isRecursive);

        await leaves.DisposeAsync();
        await ChangeAsync(client, path);

        Assert.Equal(ToldTo(isRecursive), await ReadAsync(stays, path));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Trap_one_shot_watches_beside_a_stream_fire_and_leave_it_whole(bool isRecursive)
    {
        await using CoordinationClient client = await ConnectAsync(real.ConnectString);
        ZPath path = await MakeAsync(client);
        await using IAsyncEnumerator<WatchEvent> stream = await WatchAsync(client, path, isRecursive);
        using var data = new OneShotWatch(client.TimeProvider);
        using var children = new OneShotWatch(client.TimeProvider);
        await client.GetAsync(path, new ReadOptions { Watch = data });
        await client.GetChildrenAsync(path, new ReadOptions { Watch = children });

        await ChangeAsync(client, path);

        Assert.Equal(ToldTo(isRecursive), await ReadAsync(stream, path));
        Assert.Equal(WatchEventType.NodeDataChanged, (await FiredAsync(data)).Type);
        Assert.Equal(WatchEventType.NodeChildrenChanged, (await FiredAsync(children)).Type);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Trap_after_a_reconnect_every_way_of_watching_is_there_again(bool isDataMissed)
    {
        await using var proxy = new CuttableProxy(real.ConnectString);
        await using CoordinationClient far = await ConnectAsync(proxy.ConnectString);
        await using CoordinationClient near = await ConnectAsync(real.ConnectString);
        ZPath path = await MakeAsync(near);
        await using IAsyncEnumerator<WatchEvent> recursive = await WatchAsync(far, path, isRecursive: true);
        await using IAsyncEnumerator<WatchEvent> plain = await WatchAsync(far, path, isRecursive: false);
        using var data = new OneShotWatch(far.TimeProvider);
        using var children = new OneShotWatch(far.TimeProvider);
        await far.GetAsync(path, new ReadOptions { Watch = data });
        await far.GetChildrenAsync(path, new ReadOptions { Watch = children });

        proxy.Cut();
        if (isDataMissed)
            await near.SetAsync(path, "0"u8.ToArray());
        else
            await near.DeleteAsync(await near.CreateAsync($"{path}/missed"));
        proxy.Heal();
        // Once they have told what was missed, every change is told by itself again.
        Assert.True((await NextAsync(recursive)).Coalesced);
        Assert.True((await NextAsync(plain)).Coalesced);
        await ChangeAsync(near, path);

        Assert.Equal(ToldTo(isRecursive: true), await ReadAsync(recursive, path));
        Assert.Equal(ToldTo(isRecursive: false), await ReadAsync(plain, path));
        Assert.Equal(WatchEventType.NodeDataChanged, (await FiredAsync(data)).Type);
        Assert.Equal(WatchEventType.NodeChildrenChanged, (await FiredAsync(children)).Type);
    }

    // The same twice, as a watch that has become a one-shot tells the first.
    private static async Task ChangeAsync(CoordinationClient client, ZPath path)
    {
        for (int i = 0; i < 2; i++)
        {
            await client.CreateAsync($"{path}/a");
            await client.SetAsync($"{path}/a", "1"u8.ToArray());
            await client.SetAsync(path, "1"u8.ToArray());
            await client.DeleteAsync($"{path}/a");
        }

        await client.DeleteAsync(path);
    }

    private static string[] ToldTo(bool isRecursive)
    {
        string[] once = isRecursive
            ? ["NodeCreated /a", "NodeDataChanged /a", "NodeDataChanged ", "NodeDeleted /a"]
            : ["NodeChildrenChanged ", "NodeDataChanged ", "NodeChildrenChanged "];
        return [.. once, .. once, "NodeDeleted "];
    }

    /// <summary>What a stream tells, until the znode itself is gone.</summary>
    private static async Task<List<string>> ReadAsync(IAsyncEnumerator<WatchEvent> events, ZPath path)
    {
        var told = new List<string>();
        do
        {
            WatchEvent change = await NextAsync(events);
            told.Add($"{change.Type} {change.Path.Value[path.Value.Length..]}");
        }
        while (events.Current.Type != WatchEventType.NodeDeleted || events.Current.Path != path);

        return told;
    }
}
