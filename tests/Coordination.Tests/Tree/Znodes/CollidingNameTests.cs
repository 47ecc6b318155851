using System.Buffers;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Znodes;

public sealed class CollidingNameTests
{
    // These characters make a factor of the hash 0, so the seed and the four characters after them have no effect.
    private const string Cancelling = "\uc6e3\u9c88\u6af0\u8ebc";

    [Theory]
    [InlineData(0, false), InlineData(0, true)]
    [InlineData(5_000, false), InlineData(5_000, true)] // The table has parts.
    public void Few_children_with_one_hash_are_searched_one_by_one(int others, bool isAscending)
    {
        const int Colliding = 2_000;
        var (slots, table) = (new ZnodeSlots(), new ChildTable());
        slots.Take(Make("", 0));
        IEnumerable<string> colliding = Enumerable.Range(0, Colliding).Select(Name);
        string[] names =
            [.. Enumerable.Range(0, others).Select(i => $"{i}"), .. isAscending ? colliding : colliding.Reverse()];

        foreach (Znode child in names.Select(name => Make(name, PathHash.Child(PathHash.Root(seed: 7), name))))
            Assert.True(table.TryAdd(new ZnodeAddresses(slots), slots[slots.Take(child)]));

        Assert.InRange(Colliding - table.OverflowCount, 1, 16 + WaitingChildren.Most);
    }

    [Fact]
    public void Few_children_with_neighbouring_hashes_are_searched_one_by_one()
    {
        const int Children = 4_000;
        var (slots, table) = (new ZnodeSlots(), new ChildTable());
        slots.Take(Make("", 0));

        foreach (Znode child in Enumerable.Range(0, Children).Select(i => Make($"{i}", (ulong)i << 32)))
            Assert.True(table.TryAdd(new ZnodeAddresses(slots), slots[slots.Take(child)]));

        Assert.InRange(Children - table.OverflowCount, 1, 1_100);
    }

    [Fact]
    public void Children_with_one_hash_behave_as_any_others() => Cases.ForAll(30, (int seed) =>
    {
        var random = new Random(seed);
        var tree = new Orderer(new ZnodeTree(new TreeSettings { PathSeed = (ulong)seed }));
        var model = new SortedDictionary<string, string>(StringComparer.Ordinal);
        tree.Create("/p");
        for (int step = 0; step < 1_000; step++)
        {
            string name = random.Next(4) == 0 ? $"\ud7ff{random.Next(20)}" : Name(random.Next(60));
            Change(tree, model, name, $"{step:D4}", random.Next(5));
            Assert.Equal(model.GetValueOrDefault(name), tree.Exists($"/p/{name}") ? tree.Data($"/p/{name}") : null);
            if (step % 300 == 299)
                tree.Tree = Reload(tree.Tree);
            Assert.Equal(model.Keys, tree.Children("/p"));
        }
    });

    private static void Change(Orderer tree, SortedDictionary<string, string> model, string name, string data, int how)
    {
        ZPath path = $"/p/{name}";
        bool exists = model.ContainsKey(name);
        switch (how)
        {
            case 0 or 1:
                Assert.Equal(exists ? ErrorCode.NodeExists : ErrorCode.Ok, tree.TryCreate(path, data: data));
                model.TryAdd(name, data);
                break;
            case 2:
                Assert.Equal(model.Remove(name) ? ErrorCode.Ok : ErrorCode.NoNode, tree.Delete(path));
                break;
            case 3 when exists:
                tree.Set(path, model[name] = data);
                break;
            default: // The multi fails, and its first step is undone.
                IRequest undone = exists ? new DeleteRequest(path, -1) : Orderer.NewCreate(path);
                tree.Apply(new MultiRequest([undone, new CheckVersionRequest("/missing", 0)]));
                break;
        }
    }

    private static ZnodeTree Reload(ZnodeTree tree)
    {
        var bytes = new ArrayBufferWriter<byte>();
        var writer = new SnapshotWriter(tree.Capture());
        while (writer.TryWriteChunk(bytes))
        {
        }

        var reader = new SnapshotReader();
        reader.TryRead(bytes.WrittenSpan);
        Assert.True(reader.TryFinish(out ZnodeTree? loaded, out _));
        Assert.Equal(tree.Digest, loaded.Digest);
        return loaded;
    }

    /// <summary>Returns one of 10,000 names with the same hash.</summary>
    internal static string Name(int number) => $"{Cancelling}{number:D4}";

    private static Znode Make(string name, ulong hash) =>
        new(name, [], new ZnodeHeader(hash, 0, AclTable.OpenId, 0, 0));
}
