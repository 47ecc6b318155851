using Coordination.Recipes.Caching;
using Coordination.Requests;
using Coordination.Testing;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Caching;

public sealed class ZnodeTableTests
{
    // Some sort between a znode and what stands below it.
    private static readonly string[] Names = ["a", "b", "b-", "b.c", "b0", "ba", "c"];

    private static readonly int Steps = TestScale.Factor > 1 ? 12 : 3;

    [Property]
    public void It_holds_what_a_sorted_dictionary_holds_and_tells_what_differs(int seed)
    {
        var random = new SeededRandom((ulong)seed);
        var expected = new SortedDictionary<string, ZNode>(StringComparer.Ordinal);
        ZnodeTable table = ZnodeTable.Empty;
        for (int step = 1; step <= Steps; step++)
        {
            SortedDictionary<string, ZNode> before = new(expected, StringComparer.Ordinal);
            ZnodeTable next = table.With(Change(random, expected, step));

            Assert.Equal(expected.Values.Select(Text), next.Znodes.Select(Text));
            Assert.Equal(expected.Count, next.Count);
            Assert.Equal(expected.Values.Sum(znode => znode.Data.Length), next.DataBytes);
            Assert.Equal(before.Values.Select(Text), table.Znodes.Select(Text));
            Assert.Equal(Differences(before, expected), next.DifferencesFrom(table).Select(Text));
            Assert.Equal(expected.Values.Select(Text), ZnodeTable.Of([.. expected.Values]).Znodes.Select(Text));
            table = next;
        }

        ZPath parent = AnyPath(random).Parent;
        Assert.Equal(
            expected.Values.Where(znode => !znode.Path.IsRoot && znode.Path.Parent == parent).Select(Text),
            table.ChildrenOf(parent).Select(Text));
        ZPath any = AnyPath(random);
        Assert.Equal(expected.TryGetValue(any.Value, out ZNode there) ? Text(there) : null, Text(table.Find(any)));
    }

    [Fact]
    public void A_change_shares_all_pages_but_one()
    {
        ZNode[] znodes = [.. Enumerable.Range(0, 10_000).Select(i => Znode($"/z{i:D5}", 1))];
        ZnodeTable table = ZnodeTable.Of(znodes);

        ZnodeTable next = table;
        long allocatedBytes = Allocations.Of(() => next = table.With([Set("/z05000", 2)]));

        Assert.InRange(allocatedBytes, 1, 100 * ZnodeTable.MostPerPage);
        Assert.Equal("/z05000 1 -> /z05000 2", Assert.Single(next.DifferencesFrom(table).Select(Text)));
    }

    private static List<KeyValuePair<ZPath, ZNode?>> Change(
        SeededRandom random, SortedDictionary<string, ZNode> tree, int zxid)
    {
        // Now and then so many that pages are split, and so few left that they become one.
        int count = random.Chance(0.1) ? 600 : random.Next(8);
        bool isDeletion = random.Chance(0.4);
        var changes = new SortedDictionary<string, ZNode?>(StringComparer.Ordinal);
        for (int i = 0; i < count; i++)
        {
            ZPath path = count > 8 ? AnyPath(random) / $"{random.Next(400)}" : AnyPath(random);
            changes[path.Value] = isDeletion ? null : Znode(path, zxid);
        }

        foreach ((string path, ZNode? znode) in changes)
        {
            tree.Remove(path);
            if (znode is { } there)
                tree.Add(path, there);
        }

        return [.. changes.Select(change => KeyValuePair.Create<ZPath, ZNode?>(change.Key, change.Value))];
    }

    private static ZPath AnyPath(SeededRandom random)
    {
        ZPath path = ZPath.Root;
        for (int depth = random.Next(4); depth > 0; depth--)
            path /= Names[random.Next(Names.Length)];
        return path;
    }

    private static IEnumerable<string?> Differences(
        SortedDictionary<string, ZNode> before, SortedDictionary<string, ZNode> after) =>
        before.Keys.Union(after.Keys).Order(StringComparer.Ordinal)
            .Select(path => (
                Old: before.TryGetValue(path, out ZNode old) ? old : default(ZNode?),
                New: after.TryGetValue(path, out ZNode now) ? now : default(ZNode?)))
            .Where(pair => Text(pair.Old) != Text(pair.New))
            .Select(Text);

    private static KeyValuePair<ZPath, ZNode?> Set(string path, int zxid) =>
        KeyValuePair.Create<ZPath, ZNode?>(path, Znode(path, zxid));

    private static ZNode Znode(ZPath path, int zxid) => new(
        path, new GetDataResponse(new byte[zxid], default(Stat) with { Mzxid = new Zxid(zxid) }));

    private static string Text(ZNode znode) => $"{znode.Path} {znode.Stat.Mzxid.Value}";

    private static string? Text(ZNode? znode) => znode is { } there ? Text(there) : null;

    private static string Text((ZNode? Old, ZNode? New) pair) => $"{Text(pair.Old)} -> {Text(pair.New)}";
}
