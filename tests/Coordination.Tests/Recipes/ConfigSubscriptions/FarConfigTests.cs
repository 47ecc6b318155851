using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Work;
using static Coordination.Tests.Client.Scripted.FarClient;

namespace Coordination.Tests.Recipes.ConfigSubscriptions;

/// <summary>The keys of a subtree come and go faster than a far subscriber lists them.</summary>
public sealed class FarConfigTests
{
    [Theory, InlineData(false, 1), InlineData(true, 4)]
    public Task It_gets_versions_meanwhile(bool creates, int stepsPerKey) => RunAsync(async (near, far) =>
    {
        for (int i = 1; i < 100 && !creates; i++)
            await near.CreateAsync($"/line/{i}");
        await using ConfigSubscription<int> keys = await FollowAsync(far);

        for (int i = 1; i < 100; i++)
        {
            await (creates ? near.CreateAsync($"/line/{i}").AsTask() : near.DeleteAsync($"/line/{i}").AsTask());
            await near.TimeProvider.DelayAsync(stepsPerKey * Step);
        }

        Assert.InRange(creates ? 101 - keys.Value : keys.Value, 0, 20);
    });

    [Fact]
    public Task It_says_so_if_a_key_is_new_in_every_answer() => RunAsync(static async (near, far) =>
    {
        await using ConfigSubscription<int> keys = await FollowAsync(far);

        await ReplaceAsync(near, from: 0, to: 900);
        Assert.Null(keys.State.Failure);
        await ReplaceAsync(near, from: 900, to: 1_100);
        Assert.Contains("faster than they are read", keys.State.Failure?.Message, StringComparison.Ordinal);

        await near.TimeProvider.DelayAsync(20 * Step);
        Assert.Null(keys.State.Failure);
    });

    [Fact]
    public Task A_start_waits_for_its_whole_time() => RunAsync(static async (near, far) =>
    {
        Task<ConfigSubscription<int>> start = FollowAsync(far).AsTask();

        await ReplaceAsync(near, from: 0, to: 1_200);

        await using ConfigSubscription<int> keys = await start;
        Assert.Equal(2, keys.Value);
    });

    private static ValueTask<ConfigSubscription<int>> FollowAsync(CoordinationClient client) =>
        client.FollowConfigAsync("/line", new Count(), new ConfigOptions { IsSubtree = true });

    private sealed class Count : IConfigParser<int>
    {
        public int Parse(IReadOnlyList<ConfigDocument> documents) => documents.Count;
    }
}
