using System.Text;
using Coordination.Interop.Tests.Tcp;
using Coordination.Recipes.Caching;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>
/// Caches whose connections are cut and stalled while the tree changes, on our server and on a real Apache ZooKeeper:
/// none goes back, and in the end each is the tree.
/// </summary>
public sealed class CacheOverCutsTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    private const int CacheCount = 4;
    private static readonly int Rounds = TestScale.Factor == 1 ? 10 : 60;
    private static readonly ZPath Root = "/cached";
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task On_our_server()
    {
        await using OurServer server = OurServer.Start();
        await FollowAsync(server.ConnectString);
    }

    [Fact]
    public Task On_a_real_ZooKeeper() => FollowAsync(real.ConnectString);

    private static async Task FollowAsync(string server)
    {
        await using CoordinationClient writer = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server)), RealZooKeeper.Patient);
        await writer.EnsurePathAsync(Root);
        CutCache[] caches =
            await Task.WhenAll(Enumerable.Range(0, CacheCount).Select(_ => CutCache.StartAsync(server)));
        var random = new Random(1);
        for (int round = 0; round < Rounds; round++)
        {
            CutCache victim = caches[random.Next(CacheCount)];
            if (random.Next(2) == 0)
                victim.Proxy.Cut();
            else
                victim.Proxy.Stall();
            for (int change = 0; change < 100; change++)
                await ChangeAsync(writer, random);
            victim.Proxy.Heal();
        }

        // The last change of all: whoever shows it shows everything.
        await writer.CreateAsync(Root / "end");
        await using ZnodeCache tree = await writer.CacheAsync(Root);
        string expected = Text(tree.Current);
        foreach (CutCache cache in caches)
        {
            Assert.Equal(expected, Text(await cache.EndAsync()));
            await cache.DisposeAsync();
        }
    }

    private static async Task ChangeAsync(ICoordinationClient client, Random random)
    {
        ZPath path = Root / $"{random.Next(8)}";
        if (random.Next(2) == 0)
            path /= $"{random.Next(8)}";
        byte[] data = Encoding.UTF8.GetBytes($"{random.Next()}");
        try
        {
            if (random.Next(3) == 0)
                await client.DeleteRecursiveAsync(path);
            else
                await client.SetOrCreateAsync(path, data);
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            // Its parent is not there now.
        }
    }

    private static Task<CoordinationClient> ConnectAsync(string server) => CoordinationClient.ConnectAsync(
        new TcpTransport(ConnectionString.Parse(server)),
        new CoordinationClientOptions { MaxReconnectDelay = TimeSpan.FromMilliseconds(100) }).AsTask();

    private static string Text(CacheSnapshot snapshot) => string.Join("\n", snapshot.Znodes.Select(
        znode => $"{znode.Path} {znode.Stat.Mzxid} {Encoding.UTF8.GetString(znode.Data.Span)}"));

    /// <summary>A cache behind a proxy of its own, and somebody who follows it.</summary>
    private sealed record CutCache(CuttableProxy Proxy, CoordinationClient Client, ZnodeCache Cache) : IAsyncDisposable
    {
        private readonly Task<CacheSnapshot> _last = FollowAsync(Cache);

        public static async Task<CutCache> StartAsync(string server)
        {
            var proxy = new CuttableProxy(server);
            CoordinationClient client = await ConnectAsync(proxy.ConnectString);
            return new CutCache(proxy, client, await client.CacheAsync(Root));
        }

        /// <summary>The snapshot with the last change.</summary>
        public Task<CacheSnapshot> EndAsync() => _last.WaitAsync(Patience, TimeProvider.System);

        public async ValueTask DisposeAsync()
        {
            await Cache.DisposeAsync();
            await Client.DisposeAsync();
            await Proxy.DisposeAsync();
        }

        private static async Task<CacheSnapshot> FollowAsync(ZnodeCache cache)
        {
            Zxid before = Zxid.None;
            await foreach (CacheSnapshot snapshot in cache.WatchAsync())
            {
                Assert.True(snapshot.Zxid >= before, $"{snapshot.Zxid} after {before}");
                before = snapshot.Zxid;
                if (snapshot[Root / "end"] is not null)
                    return snapshot;
            }

            throw new EndOfStreamException();
        }
    }
}
