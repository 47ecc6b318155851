using Coordination.Recipes.Caching;
using Coordination.Requests;
using Coordination.Testing;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Caching;

/// <summary>Some answers are too long, so the cache reads those batches in parts.</summary>
public sealed class PartedCacheTests
{
    private const int Pairs = 150;

    [Theory, InlineData(1), InlineData(2), InlineData(3), InlineData(4)]
    public void Its_snapshots_show_whole_transactions_and_never_go_back(ulong seed)
    {
        var random = new SeededRandom(seed);
        var world = new InMemoryClient();
        CoordinationClient writer = world.Connect();
        for (int i = 0; i < 2 * Pairs; i++)
            world.Finish(writer.EnsurePathAsync($"/c/{i}"));
        var transport = new ObstructedTransport(world.Ensemble.Transport);
        ZnodeCache cache = world.Finish(world.ConnectOver(transport).CacheAsync("/c"));
        transport.Refuses = request =>
            request is MultiReadRequest { Operations.Count: > 3 } ? ErrorCode.MarshallingError : null;
        byte[] data = [];
        int[] written = new int[Pairs];
        int[] shown = new int[Pairs];

        for (int step = 0; step < 3_000; step++)
        {
            for (int writes = step % 500 == 0 ? Pairs : random.Next(8) - 6; writes > 0; writes--)
                Write(random.Next(random.Chance(0.5) ? Pairs : 3));
            if (world.Clock.RunOne())
                Check();
        }

        world.Clock.RunPosted();
        Check();
        Assert.Equal(written, shown);

        void Write(int pair)
        {
            written[pair]++;
            _ = writer.Transaction().Set($"/c/{pair}", data).Set($"/c/{pair + Pairs}", data).CommitAsync().AsTask();
        }

        void Check()
        {
            for (int pair = 0; pair < Pairs; pair++)
            {
                Assert.InRange(VersionOf(pair), shown[pair], written[pair]);
                Assert.Equal(shown[pair] = VersionOf(pair), VersionOf(pair + Pairs));
            }
        }

        int VersionOf(int znode) => cache.Current[$"/c/{znode}"]?.Stat.Version ?? -1;
    }
}
