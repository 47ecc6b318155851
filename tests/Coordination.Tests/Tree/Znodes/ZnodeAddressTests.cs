using System.Globalization;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Security;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Znodes;

public sealed class ZnodeAddressTests
{
    private const int Slot = 7;
    private const int LastOffset = RecordSegments.LargestSegment - ZnodeHeader.Bytes;

    [Theory]
    [InlineData(1, 0), InlineData(1, LastOffset)]
    [InlineData(ZnodeAddress.LastSegment, 0), InlineData(ZnodeAddress.LastSegment, LastOffset)]
    public void The_address_of_a_record_in_a_segment_leads_to_it_without_the_slots(int segment, int offset)
    {
        byte[] bytes = new byte[RecordSegments.LargestSegment];
        var znodes = new ZnodeAddresses(new ZnodeSlots());
        znodes.SetSegment(segment, bytes);
        Znode znode = Make(new RecordPlace(bytes, offset, segment));

        ZnodeAddress address = ZnodeAddress.Of(znode);

        Assert.True(znodes[address].HasRecordOf(znode));
        Assert.Equal((segment, Slot), (znodes[address].Segment, znodes.SlotAt(address)));
    }

    [Theory]
    [InlineData(RecordPlace.NoSegment, false), InlineData(ZnodeAddress.LastSegment + 1, false), InlineData(1, true)]
    public void Any_other_znode_has_its_slot_as_its_address(int segment, bool isExtended)
    {
        Znode znode = Make(new RecordPlace(new byte[ZnodeHeader.Bytes], 0, segment));

        ZnodeAddress address = ZnodeAddress.Of(isExtended ? znode.With(znode.Extended) : znode);

        Assert.Equal((false, Slot), (address.IsPlace, address.Slot));
    }

    /// <summary>The cache of paths would hide an old address, so the test searches from the root.</summary>
    [Theory]
    [InlineData(40, false), InlineData(40, true)]
    [InlineData(5_000, false), InlineData(5_000, true)] // The table has parts, and children that wait for them.
    public void A_search_finds_the_present_record_of_each_znode(int children, bool collide) =>
        Cases.ForAll(1, (int seed) =>
        {
            var random = new Random(seed);
            (ZnodeStore store, Orderer tree) = Plant();
            for (int i = 0; i < children; i++)
                tree.Create(PathOf(i, collide));

            for (int step = 1; step <= 4_000; step++)
            {
                tree.Create(PathOf(children++, collide));
                tree.Skip(random.Next(2 * RecordSegments.LongLifeZxids));
                Change(tree, PathOf(children - 1 - random.Next(step % 2 == 0 ? children : 3), collide), random);
                if (step % 1_000 == 0) // The second listing leaves only slots in the table.
                    Assert.Equal(ExistingOf(tree, children, collide), tree.Children("/p"));
                if (step % 400 == 0)
                    AssertAllAreFound(store);
            }

            Assert.Equal(collide, store.Walk("/p", out _)?.Children?.OverflowCount > 0);
        });

    [Fact]
    public void A_search_finds_the_records_that_were_moved_out_of_a_segment()
    {
        const int Children = 3_000;
        (ZnodeStore store, Orderer tree) = Plant();
        tree.Create("/p/stays");
        Znode before = Assert.NotNull(store.Walk("/p/stays", out int slot));

        for (int i = 0; i < Children; i++)
        {
            tree.Create(PathOf(i, collide: false));
            if (i % 10 != 0)
                tree.Delete(PathOf(i, collide: false));
        }

        Assert.False(store[slot].HasRecordOf(before));
        AssertAllAreFound(store);
    }

    [Theory]
    [InlineData(ListedNames.FewestChildren - 1, 2, true)]
    [InlineData(ListedNames.FewestChildren, 1, true)]
    [InlineData(ListedNames.FewestChildren, 2, false)]
    [InlineData(5_000, 2, false)]
    public void A_table_that_is_listed_again_has_slots_in_place_of_places(int children, int listings, bool hasPlaces)
    {
        (ZnodeStore store, Orderer tree) = Plant();
        for (int i = 0; i < children; i++)
            tree.Create(PathOf(i, collide: false));

        for (int i = 0; i < listings; i++)
            tree.Children("/p");
        tree.Create("/p/later");

        ChildTable? table = store.Walk("/p", out _)?.Children;
        Assert.All([PathOf(0, collide: false), PathOf(children - 1, collide: false), "/p/later"], path =>
            Assert.Equal(hasPlaces, table?.Guess(Assert.NotNull(store.Walk(path, out _)).PathHash).IsPlace));
        AssertAllAreFound(store);
    }

    private static string[] ExistingOf(Orderer tree, int children, bool collide) =>
    [
        .. Enumerable.Range(0, children).Select(i => PathOf(i, collide)).Where(path => tree.Exists(path))
            .Select(path => path["/p/".Length..]).Order(StringComparer.Ordinal),
    ];

    private static (ZnodeStore Store, Orderer Tree) Plant()
    {
        var state = new TreeState(TreeSettings.Default);
        var tree = Orderer.Plant(state);
        tree.Create("/p");
        return (state.Store, tree);
    }

    private static void Change(Orderer tree, string path, Random random)
    {
        byte[] data = new byte[random.Next(RecordSegments.LongestRecord)];
        IRequest change = random.Next(6) switch
        {
            0 => new SetAclRequest(path, Acl.Open, -1),
            1 => Orderer.NewCreate(path + "/child"),
            2 => new DeleteRequest(path, -1),
            _ => new SetDataRequest(path, data, -1),
        };
        tree.Apply(random.Next(4) == 0 ? new MultiRequest([change, Orderer.NewCreate("/p")]) : change);
    }

    private static void AssertAllAreFound(ZnodeStore store)
    {
        for (int slot = 1; slot < store.SlotCount; slot++)
        {
            if (store[slot] is not { IsNone: false } present)
                continue;
            Znode found = Assert.NotNull(store.Walk(store.PathOf(slot).Value, out int foundSlot));
            Assert.Equal(slot, foundSlot);
            Assert.True(found.HasRecordOf(present));
            Assert.Same(present.Extension, found.Extension);
        }
    }

    private static string PathOf(int child, bool collide) => collide && child % 2 == 0
        ? $"/p/{CollidingNameTests.Name(child)}"
        : string.Create(CultureInfo.InvariantCulture, $"/p/{child:D4}");

    private static Znode Make(RecordPlace place)
    {
        Znode znode = new Znode("", [], new ZnodeHeader(0, 0, AclTable.OpenId, 0, 0)).CopyTo(place);
        znode.AssignSlot(Slot);
        return znode;
    }
}
