using Coordination.Recipes.Caching;
using Coordination.Testing;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Caching;

public sealed class CacheFoldTests
{
    [Property(MaxTest = 1_000)]
    public void What_is_shown_was_a_state_of_the_tree_and_comes_to_be_the_last(
        int seed, bool tellsZxids, bool mixesAtOnce)
    {
        var random = new SeededRandom((ulong)seed);
        var tree = new FoldedTree(random, tellsZxids);
        var range = new CacheRange(FoldedTree.Root, CacheScope.Subtree, filter: null);
        CacheFold fold = mixesAtOnce ? new(range, keepsData: true) { MostUnmixed = 0 } : new(range, keepsData: true);
        for (int i = random.Next(10); i > 0; i--)
            tree.Change();
        tree.Arm();
        double changing = random.NextDouble();
        int most = random.Next(1, 8);

        for (int i = 0; i < 200; i++)
            Step(tree, fold, random.Chance(changing / 2) ? random.Next(5) : random.Next(1, 4), most);
        for (int i = 0; i < 2_000 || !tree.IsQuiet; i++)
            Step(tree, fold, random.Next(1, 4), most);

        Assert.False(fold.IsMixed);
        Assert.Equal(tree.Now, FoldedTree.Text(fold.Shown!.Znodes)); // Not null: there was time to read it.
    }

    /// <summary>Whatever is asked for has changed again when the answer comes.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void It_gets_on_while_everything_changes_all_the_time(bool tellsZxids)
    {
        var tree = new FoldedTree(new SeededRandom(1), tellsZxids);
        var fold = new CacheFold(new CacheRange(FoldedTree.Root, CacheScope.Subtree, filter: null), keepsData: true);
        tree.Arm();
        int advances = 0;
        for (int round = 0; round < 1_000; round++)
        {
            while (fold.Next(most: 256) is { } batch)
                tree.Ask(batch);
            for (int i = 0; i < 20; i++)
                tree.Change();
            tree.Answer();
            while (!tree.IsDelivered)
                tree.Deliver(fold);
            if (!fold.TryAdvance() || fold.IsMixed)
                continue;
            advances++;
            string shown = FoldedTree.Text(fold.Shown!.Znodes); // Not null: it has advanced.
            Assert.True(!tellsZxids || shown == tree.History[fold.Zxid.Value]);
        }

        Assert.InRange(advances, 20, 1_000);
    }

    private static void Step(FoldedTree tree, CacheFold fold, int what, int most)
    {
        (Zxid before, ZnodeTable earlier) = (fold.Zxid, fold.Shown ?? ZnodeTable.Empty);
        if (what == 0)
            tree.Change();
        else if (what == 1 && fold.Next(most) is { } batch)
            tree.Ask(batch);
        else if (what == 2)
            tree.Answer();
        else if (what == 4)
            tree.Drop();
        else
            tree.Deliver(fold);
        if (!fold.TryAdvance())
            return;
        Assert.True(fold.Zxid >= before);
        ZnodeTable shown = fold.Shown!; // Not null: it has advanced.
        Assert.DoesNotContain(shown.DifferencesFrom(earlier), static one => one.New?.Stat.Mzxid < one.Old?.Stat.Mzxid);
        if (!fold.IsMixed)
        {
            Assert.Equal(tree.History[fold.Zxid.Value], FoldedTree.Text(shown.Znodes));
            return;
        }

        // Each znode is shown as it was then or later.
        string[][] since =
            [.. tree.History.Where(state => state.Key >= fold.Zxid.Value).Select(state => state.Value.Split(", "))];
        Assert.All(shown.Znodes, znode => Assert.Contains(since, state => state.Contains(FoldedTree.Text([znode]))));
        IEnumerable<string> lasting = since.Select(state => state.Select(static znode => znode.Split('=')[0]))
            .Aggregate(Enumerable.Intersect).Where(path => path != "" && tree.DeletedAt(path) <= fold.Zxid.Value);
        Assert.All(lasting, path => Assert.NotNull(shown.Find(path)));
    }
}
