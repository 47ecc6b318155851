using System.Globalization;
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
            string[] paths = [.. asked.Take(LookAhead.MostPaths - 1).Select(PathOf)];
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

        Assert.Equal(5, Fetch(tree, paths)); // The others were fetched on the way.
        Assert.Equal(0, Fetch(tree, []));
    }

    [Theory]
    [InlineData(LookAhead.FewestZnodes - 1, false)]
    [InlineData(LookAhead.FewestZnodes, true)]
    public void It_is_worthwhile_only_while_requests_go_all_over_a_large_tree(int znodes, bool isLarge)
    {
        var tree = new Orderer();
        string[] paths = Fill(tree, znodes - tree.Tree.ZnodeCount)[..100];

        Assert.All(paths, path => tree.Stat(path));
        Assert.Equal(isLarge, tree.Tree.LookAhead.IsWorthwhile);

        Assert.All(paths, path => tree.Stat(path));
        Assert.False(tree.Tree.LookAhead.IsWorthwhile);
    }

    private static int Fetch(Orderer tree, string[] paths)
    {
        foreach (string path in paths)
            tree.Tree.LookAhead.Add(path);
        return tree.Tree.LookAhead.Fetch();
    }

    private static string[] Fill(Orderer tree, int znodes)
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
