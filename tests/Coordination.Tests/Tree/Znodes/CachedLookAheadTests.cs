using Coordination.Ensemble;
using Coordination.Ensemble.Requests;
using Coordination.Requests;
using Coordination.Tree.Znodes;
using FsCheck;

namespace Coordination.Tests.Tree.Znodes;

public sealed class CachedLookAheadTests
{
    private readonly Orderer _tree = new();
    private readonly Random _random = new(1);

    private CachedLookAhead Ahead => _tree.Tree.CachedLookAhead;

    [Fact]
    public void It_arrives_at_cached_znodes_and_no_text_changes_the_tree()
    {
        _tree.Create("/hot");
        _tree.Create("/gone");
        _tree.Stat("/hot");
        _tree.Stat("/gone");
        _tree.Delete("/gone");
        UInt128 before = _tree.Tree.Digest;

        Cases.ForAll(300, (NonNull<string>[] texts, byte hot) =>
        {
            long arrivals = Ahead.Arrivals;
            Ahead.Add("/none");
            Ahead.Add("/gone");
            for (int i = 0; i < hot; i++)
                Ahead.Add("/hot");
            Ahead.Fetch();
            Assert.Equal(hot, Ahead.Arrivals - arrivals);

            // These may arrive by chance, as no path is compared.
            Array.ForEach(texts, text => Ahead.Add(text.Get));
            Ahead.Fetch();
        });

        Assert.Equal(before, _tree.Tree.Digest);
    }

    [Fact]
    public void It_follows_the_number_of_hot_znodes()
    {
        string[] paths = LookAheadTests.Fill(_tree, 5_000);
        Assert.All(paths, path => _tree.Stat(path));

        foreach ((int hot, double least, double most) in
            (ReadOnlySpan<(int, double, double)>)[(5_000, 0.95, 1), (50, 0, 0.05), (1_000, 0.95, 1), (1, 0, 0.05)])
        {
            ShareOfLooks(paths[..hot]); // It notices the change.
            Assert.InRange(ShareOfLooks(paths[..hot]), least, most);
        }
    }

    // Returns the share of the sets that were fetched ahead.
    private double ShareOfLooks(string[] paths)
    {
        const int Together = 20;
        const int Rounds = 4 * (int)CachedLookAhead.SearchesPerLook / Together;
        long before = Ahead.Arrivals;
        for (int round = 0; round < Rounds; round++)
        {
            string[] coming = _random.GetItems(paths, Together);
            ComingRequests.Tell(_tree.Tree, [.. coming.Select(SetOf)]);
            Assert.All(coming, path => _tree.Stat(path));
        }

        return (Ahead.Arrivals - before) / (double)(Rounds * Together);
    }

    private static LoggedCommand SetOf(string path) =>
        new(ServingState.CommandOf(new SetDataRequest(path, default, -1)), null);
}
