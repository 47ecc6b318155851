using System.Globalization;
using Coordination.Requests;
using Coordination.Tree.Znodes;
using FsCheck;

namespace Coordination.Tests.Tree.Znodes;

public sealed class PathCacheTests
{
    private const int MostEntries = 1 << 16;
    private const int Paths = 12;

    [Fact]
    public void What_a_cache_says_is_true() => Cases.ForAll(300, (NonEmptyArray<ushort> steps) =>
    {
        var cache = new PathCache();
        var model = new Dictionary<string, (Znode Znode, int Slot)>();
        var free = new Stack<int>(Enumerable.Range(1, 300));
        foreach (ushort step in steps.Get)
        {
            string path = $"/{step % Paths}";
            if (step % 7 == 0)
                cache.MakeRoomFor(step);
            if (model.TryGetValue(path, out (Znode Znode, int Slot) known) && step % 5 < 2)
            {
                cache.Remove(known.Slot, known.Znode);
                model.Remove(path);
                free.Push(known.Slot);
            }
            else
            {
                Put(path, known.Znode.IsNone ? free.Pop() : known.Slot, isFound: step % 11 < 6);
            }

            Assert.All(Enumerable.Range(0, Paths), i => IsTrueOf($"/{i}"));
        }

        // A new znode, or the next record of one that is there.
        void Put(string path, int slot, bool isFound)
        {
            Znode next = NewZnode(HashOf(path));
            model[path] = (next, slot);
            cache.Replace(slot, next);
            if (isFound)
                cache.Add(next, slot);
        }

        void IsTrueOf(string path)
        {
            if (cache.Find(HashOf(path), out int slot, out _) is not { IsNone: false } said)
                return;
            Assert.Equal(HashOf(path), said.PathHash);
            Assert.Contains(model.Values, known => known.Znode.HasRecordOf(said) && known.Slot == slot);
        }
    });

    [Fact]
    public void A_cache_grows_with_the_tree_up_to_its_limit()
    {
        var cache = new PathCache();
        for (int i = 0; i < 64; i++)
            cache.MakeRoomFor(int.MaxValue);

        cache.Add(NewZnode(1), slot: 1);
        cache.Add(NewZnode(1 + (MostEntries / 2)), slot: 2);
        Assert.False(cache.Find(1, out int slot, out _).IsNone);
        Assert.Equal(1, slot);

        cache.Add(NewZnode(1 + MostEntries), slot: 3);
        Assert.False(cache.Find(1, out slot, out _).IsNone);
        Assert.Equal(3, slot);
    }

    [Fact]
    public void A_pair_of_entries_keeps_the_two_znodes_that_were_added_last()
    {
        var cache = new PathCache();
        ulong[] hashes = [0, 1UL << 32, 2UL << 32];

        for (int i = 0; i < hashes.Length; i++)
            cache.Add(NewZnode(hashes[i]), slot: i + 1);

        Assert.Equal([0, 2, 3], hashes.Select(hash => cache.Find(hash, out int slot, out _).IsNone ? 0 : slot));
    }

    [Fact]
    public void A_znode_is_not_found_by_a_hash_with_another_upper_half()
    {
        var cache = new PathCache();

        cache.Add(NewZnode(1), slot: 1);

        Assert.True(cache.Find(1 + (1UL << 32), out _, out _).IsNone);
    }

    [Theory]
    [InlineData(0, 2, 1)]
    [InlineData(1, 2, 1)]
    [InlineData(2, 2, 4)] // It displaces one.
    [InlineData(0, PathCache.LongestHotPath, 1)]
    [InlineData(0, PathCache.LongestHotPath + 1, null)]
    public void Only_a_hot_znode_keeps_its_path_and_its_answer(int othersInPair, int pathLength, int? usesUntilHot)
    {
        var cache = new PathCache();
        Znode znode = NewZnode(1);
        string path = "/".PadRight(pathLength, 'n');
        var answer = new GetDataResponse(default, default);
        for (int other = 1; other <= othersInPair; other++)
            cache.Add(NewZnode((ulong)other << 32), slot: other);
        cache.Add(znode, znode.Slot);

        for (int uses = 1; uses < 6; uses++)
        {
            cache.CountUse(znode, path, path);
            cache.KeepAnswer(znode, answer, isOpen: true);

            cache.Find(1, out _, out string? hotPath);
            Assert.Same(uses >= usesUntilHot ? path : null, hotPath);
            Assert.Same(uses >= usesUntilHot ? answer : null, cache.FindAnswer(znode));
        }
    }

    [Fact]
    public void A_get_shows_each_change_of_the_children_and_of_the_ACL()
    {
        var tree = new Orderer();
        tree.Create("/a", data: "one");
        IRequest[] changes =
        [
            Orderer.NewCreate("/a/1"), Orderer.NewCreate("/a/2"), Orderer.NewCreate("/a/3"),
            new DeleteRequest("/a/1", -1), new DeleteRequest("/a/2", -1), new DeleteRequest("/a/3", -1),
            new SetAclRequest("/a", Acl.ReadOnly, -1),
        ];

        foreach (IRequest change in changes)
        {
            tree.Read(new GetDataRequest("/a"), out GetDataResponse? before);
            Assert.Equal(ErrorCode.Ok, tree.Apply(change).Code);
            tree.Read(new GetDataRequest("/a"), out GetDataResponse? after);

            Assert.Equal(tree.Stat("/a"), after?.Stat);
            Assert.NotEqual(before?.Stat, after?.Stat);
        }
    }

    [Theory]
    [InlineData("/a")]
    [InlineData("/a/b/c")]
    [InlineData("/é/ж/a")]
    public void A_path_is_found_again_and_no_other_is(string path)
    {
        var tree = new Orderer();
        for (int slash = path.IndexOf('/', 1); slash > 0; slash = path.IndexOf('/', slash + 1))
            tree.Create(path[..slash]);
        tree.Create(path);

        Assert.True(tree.Exists(path));
        Assert.True(tree.Exists(path));
        Assert.True(tree.Exists("/"));
        Assert.True(tree.Exists("/"));
        Assert.False(tree.Exists(path + "/a"));
        Assert.False(tree.Exists("/x" + path));
    }

    [Fact]
    public void A_path_that_was_found_shows_what_was_set_since()
    {
        var tree = new Orderer();
        tree.Create("/a");
        Assert.True(tree.Exists("/a"));

        tree.Set("/a", "new");

        Assert.Equal("new", tree.Data("/a"));
    }

    [Fact]
    public void A_path_that_was_found_shows_nothing_of_a_multi_that_fails()
    {
        var tree = new Orderer();
        tree.Create("/a");
        Assert.True(tree.Exists("/a"));

        tree.Apply(new MultiRequest(
            [new SetDataRequest("/a", Orderer.Bytes("new"), -1), new CheckVersionRequest("/missing", 0)]));

        Assert.Equal("", tree.Data("/a"));
    }

    [Fact]
    public void A_path_that_was_found_is_not_found_in_the_znode_that_takes_its_slot()
    {
        var tree = new Orderer();
        tree.Create("/a");
        Assert.True(tree.Exists("/a"));

        tree.Delete("/a");
        tree.Create("/b");

        Assert.False(tree.Exists("/a"));
        Assert.True(tree.Exists("/b"));
    }

    [Fact]
    public void A_path_that_was_found_by_a_multi_that_fails_is_not_found_after_it()
    {
        var tree = new Orderer();

        tree.Apply(new MultiRequest(
            [Orderer.NewCreate("/a"), new CheckVersionRequest("/a", 0), new CheckVersionRequest("/missing", 0)]));
        tree.Create("/b");

        Assert.False(tree.Exists("/a"));
        Assert.True(tree.Exists("/b"));
    }

    [Fact]
    public void A_hot_parent_gets_no_child_after_another_znode_has_taken_its_slot()
    {
        var tree = new Orderer();
        tree.Create("/a");
        tree.Create("/a/1");
        tree.Delete("/a/1");
        tree.Delete("/a");
        tree.Create("/b");

        Assert.Equal(ErrorCode.NoNode, tree.Apply(Orderer.NewCreate("/a/2")).Code);
        Assert.Equal(0, tree.Stat("/b").NumChildren);
    }

    private static Znode NewZnode(ulong pathHash) =>
        new("n", [], new ZnodeHeader(pathHash, parentSlot: 0, aclId: 0, zxid: 0, timeMs: 0));

    // Several paths share each hash. There are only two pairs of entries, and three tags for each.
    private static ulong HashOf(string path)
    {
        ulong number = ulong.Parse(path.AsSpan(1), CultureInfo.InvariantCulture);
        return ((number % 3) << 32) | (number % 2 * 2);
    }
}
