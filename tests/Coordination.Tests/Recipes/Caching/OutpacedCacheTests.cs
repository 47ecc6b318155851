using Coordination.Recipes.Caching;
using Coordination.Recipes.Diagnostics;
using Coordination.Tests.Ensemble;
using Coordination.Work;
using static Coordination.Tests.Client.Scripted.FarClient;

namespace Coordination.Tests.Recipes.Caching;

/// <summary>Znodes are replaced before the reader can read them. So it knows no whole moment.</summary>
public sealed class OutpacedCacheTests
{
    [Fact]
    public Task By_default_the_snapshot_stays_and_the_cache_says_why() => RunAsync(static async (writer, reader) =>
    {
        var log = new RecordingLogger();
        await using ZnodeCache cache = await reader.CacheAsync("/line", new CacheOptions { LoggerFactory = log });
        CacheSnapshot first = cache.Current;

        await ReplaceAsync(writer, from: 0, to: 900);
        Assert.Null(cache.Failure);
        await ReplaceAsync(writer, from: 900, to: 1_300);

        Assert.Same(first, cache.Current);
        Assert.Contains("MixAfter", Assert.IsType<TimeoutException>(cache.Failure).Message, StringComparison.Ordinal);
        Assert.Equal(EventIds.CacheOutpaced, Assert.Single(log.Lines).Id);
        await AssertCatchesUpAsync(writer, cache, "/line/1300");
    });

    [Fact]
    public Task A_cache_that_may_mix_starts_and_shows_other_changes() => RunAsync(static async (writer, reader) =>
    {
        Task<ZnodeCache> start = reader.CacheAsync("/line", new CacheOptions { MixAfter = 100 * Step }).AsTask();

        await ReplaceAsync(writer, from: 0, to: 100);
        Assert.False(start.IsCompleted);
        await ReplaceAsync(writer, from: 100, to: 300);
        Assert.True(start.IsCompleted);
        await using ZnodeCache cache = await start;
        Stat changed = await writer.SetAsync("/line", "new"u8.ToArray());
        await ReplaceAsync(writer, from: 300, to: 500);

        Assert.True(cache.Current.IsMixed);
        Assert.Equal(changed.Mzxid, cache.Current["/line"]?.Stat.Mzxid);
        await AssertCatchesUpAsync(writer, cache, "/line/500");
    });

    private static async Task AssertCatchesUpAsync(CoordinationClient writer, ZnodeCache cache, ZPath last)
    {
        await writer.TimeProvider.DelayAsync(20 * Step);
        Assert.Equal((null, false), (cache.Failure, cache.Current.IsMixed));
        Assert.Equal(last, Assert.Single(cache.Current.ChildrenOf("/line")).Path);
    }
}
