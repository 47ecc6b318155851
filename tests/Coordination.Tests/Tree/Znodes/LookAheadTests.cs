using System.Globalization;
using System.Text;
using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Tests.Transports.Tcp.Server;
using Coordination.Tree.Znodes;
using FsCheck;

namespace Coordination.Tests.Tree.Znodes;

public sealed class LookAheadTests
{
    [Fact]
    public void It_arrives_at_the_znodes_that_exist_and_changes_nothing() =>
        Cases.ForAll(300, (NonEmptyArray<byte> toggled, byte[] asked) =>
        {
            var tree = new Orderer();
            foreach (string path in toggled.Get.Select(PathOf))
                _ = tree.Exists(path) ? tree.Delete(path) : tree.TryCreate(path);
            string[] paths = [.. asked.Select(PathOf)];
            UInt128 before = tree.Tree.Digest;

            Assert.Equal(paths.Count(path => tree.Exists(path)), Fetch(tree, paths));

            Assert.Equal(before, tree.Tree.Digest);
        });

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    [InlineData("a")]
    [InlineData("//")]
    [InlineData("//a")]
    [InlineData("/a/../a")]
    [InlineData("/\0")]
    public void A_text_that_is_no_path_of_a_child_leads_nowhere(string text)
    {
        var tree = new Orderer();
        tree.Create("/a");

        Assert.Equal(1, Fetch(tree, [text, "/a", text]));
    }

    [Fact]
    public void A_deep_path_is_followed_as_far_as_the_limit()
    {
        var tree = new Orderer();
        string deepest = "";
        for (int names = 0; names < LookAhead.MostNames; names++)
            tree.Create(deepest += "/a");

        Assert.Equal(2, Fetch(tree, [deepest, deepest + "/none", deepest[..^2] + "/none"]));
    }

    [Fact]
    public void It_takes_any_number_of_paths_below_a_large_parent()
    {
        var tree = new Orderer();
        string[] paths = Fill(tree, (200 * LookAhead.MostPaths) + 5);

        Assert.Equal(paths.Length, Fetch(tree, paths));
        Assert.Equal(0, Fetch(tree, []));
    }

    [Theory]
    [InlineData(LookAhead.FewestSlots - 1, false)]
    [InlineData(LookAhead.FewestSlots, true)]
    public void It_is_worthwhile_only_while_requests_go_all_over_a_large_tree(int znodes, bool isLarge)
    {
        var tree = new Orderer();
        string[] paths = Fill(tree, znodes - tree.Tree.ZnodeCount)[..100];

        Assert.All(paths, path => tree.Stat(path));
        Assert.Equal(isLarge, tree.Tree.LookAhead.IsWorthwhile);

        for (int round = 0; round <= LookAhead.SearchesPerSample; round++)
            Assert.All(paths, path => tree.Stat(path));
        Assert.False(tree.Tree.LookAhead.IsWorthwhile);
    }

    [Fact]
    public void While_the_cache_is_cold_gets_see_every_change()
    {
        Orderer tree = Large(out string[] paths);
        var random = new Random(1);
        var model = new Dictionary<string, string?>();
        for (int step = 0; step < 20_000; step++)
        {
            // Phases in which few znodes are hot alternate with phases in which hardly any is.
            bool isCold = step / 1_000 % 2 == 0;
            string path = paths[random.Next(isCold && step % 16 != 0 ? paths.Length : 20)];
            string? data = model.GetValueOrDefault(path, "");
            tree.Read(new GetDataRequest(path), out GetDataResponse? answer);
            Assert.Equal(data, answer is null ? null : Encoding.UTF8.GetString(answer.Data.Span));
            if (step % 2_000 == 1_999)
                Assert.False(tree.Tree.LookAhead.IsCacheCold);
            if (random.Next(20) != 0)
                continue;

            string? next = data is not null && random.Next(8) == 0 ? null : $"{random.Next(10)}";
            Assert.Equal(ErrorCode.Ok, next is null ? tree.Delete(path)
                : data is null ? tree.TryCreate(path, data: next) : tree.TrySet(path, next));
            model[path] = next;
        }

        Assert.True(Large(out _).Tree.LookAhead.IsCacheCold);
    }

    [Fact]
    public void Creations_below_a_hot_parent_do_not_count_as_cached()
    {
        Orderer tree = Large(out _);

        for (int i = 1; i <= 32; i++)
            tree.Create("/new" + new string('n', i));

        Assert.True(tree.Tree.LookAhead.IsWorthwhile);
    }

    [Fact]
    public void Gets_that_have_a_kept_answer_count_as_cached()
    {
        Orderer tree = Large(out string[] paths);
        Assert.True(tree.Tree.LookAhead.IsWorthwhile);

        for (int i = 0; i < 16 * LookAhead.SearchesPerSample; i++)
            tree.Data(paths[0]);

        Assert.False(tree.Tree.LookAhead.IsWorthwhile);
    }

    [Fact]
    public async Task An_ensemble_looks_ahead_for_committed_sets_among_other_commands()
    {
        Orderer tree = Large(out string[] paths);
        IRequest[] requests =
        [
            .. paths[^100..].SelectMany(path => (IRequest[])
            [
                new SetDataRequest(path, Orderer.Bytes("set"), -1), new DeleteRequest(path, -1),
                new SetDataRequest(path + "/none", default, -1), new SetDataRequest("/", default, -1),
            ]),
        ];
        long last = tree.Tree.LastZxid.Value;
        await using (var ensemble = new CoordinationEnsemble(tree.Tree, new HeldLog()))
        {
            ensemble.Apply([.. requests.Take(CoordinationEnsemble.LargestBatch).Select(Committed)]);
            Assert.Null(ensemble.Failure);
        }

        Assert.Equal(CoordinationEnsemble.LargestBatch / 4, tree.Tree.LookAhead.Arrivals);
        Assert.False(tree.Exists(paths[^100]));

        LoggedCommand Committed(IRequest request, int i) =>
            new(ServingState.CommandOf(request) with { Zxid = new Zxid(last + 1 + i), TimeMs = tree.NowMs }, null);
    }

    /// <summary>Returns a tree that wants to look ahead.</summary>
    internal static Orderer Large(out string[] paths)
    {
        var tree = new Orderer { NowMs = 0 };
        paths = Fill(tree, LookAhead.FewestSlots);
        foreach (string path in paths[..100])
            tree.Stat(path);
        return tree;
    }

    private static int Fetch(Orderer tree, string[] paths)
    {
        LookAhead ahead = tree.Tree.LookAhead;
        long before = ahead.Arrivals;
        foreach (string path in paths)
            ahead.Add(path);
        ahead.Fetch();
        return (int)(ahead.Arrivals - before);
    }

    internal static string[] Fill(Orderer tree, int znodes)
    {
        string[] paths =
            [.. Enumerable.Range(0, znodes).Select(i => string.Create(CultureInfo.InvariantCulture, $"/z{i}"))];
        foreach (string path in paths)
            tree.Create(path);
        return paths;
    }

    // One to three names, each one of three.
    private static string PathOf(byte drawn) =>
        $"/{"abc"[drawn % 3]}/{"abc"[drawn / 3 % 3]}/{"abc"[drawn / 9 % 3]}"[..(2 + (2 * (drawn / 27 % 3)))];
}
