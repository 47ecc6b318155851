using Coordination.Tree.Security;
using Coordination.Tree.Znodes;
using FsCheck;

namespace Coordination.Tests.Tree.Znodes;

public sealed class ChildTableTests
{
    private const int Many = 20_000;
    private const int Few = 10;

    [Fact]
    public void A_table_holds_what_a_set_holds() => Cases.ForAll(300, (NonEmptyArray<byte> steps, bool collide) =>
    {
        var slots = new ZnodeSlots();
        var znodes = new ZnodeAddresses(slots);
        var table = new ChildTable();
        var model = new Dictionary<string, int>();
        slots.Take(Make("", 0));
        foreach (byte step in steps.Get)
        {
            string name = (step % 64).ToString(System.Globalization.CultureInfo.InvariantCulture);
            if (model.Remove(name, out int slot))
            {
                table.Remove(slots[slot]);
                slots.Free(slot);
            }
            else
            {
                slot = slots.Take(Make(name, HashOf(name, collide)));
                Assert.True(table.TryAdd(znodes, slots[slot]));
                Assert.False(table.TryAdd(znodes, slots[slot]));
                model.Add(name, slot);
            }

            Assert.True(Agree(table, znodes, model, collide));
        }
    });

    [Theory]
    [InlineData(0)]
    [InlineData(Many)]
    public void A_table_of_many_children_finds_each_of_them(int expected)
    {
        var slots = new ZnodeSlots();
        var znodes = new ZnodeAddresses(slots);
        slots.Take(Make("", 0));
        Znode[] children =
        [
            .. Enumerable.Range(1, Many)
                .Select(i => $"child-{i}").Select(name => Make(name, HashOf(name, collide: false))),
        ];
        int[] places = [.. children.Select(slots.Take)];
        var table = new ChildTable(expected);

        for (int i = 0; i < Many; i++)
            Assert.True(table.TryAdd(znodes, children[i]));
        Assert.True(HoldsFrom(0));
        Assert.Equal(0, table.OverflowCount);
        Assert.False(table.TryAdd(znodes, children[7]));

        for (int i = 0; i < Many - Few; i++)
            table.Remove(children[i]);
        Assert.True(HoldsFrom(Many - Few));

        for (int i = 0; i < Many - Few; i++)
            Assert.True(table.TryAdd(znodes, children[i]));
        Assert.True(HoldsFrom(0));

        bool HoldsFrom(int first)
        {
            return places[first..].SequenceEqual(SlotsIn(table))
                && table.NameLength == children[first..].Sum(child => (long)child.NameLength)
                && Enumerable.Range(0, Many).All(i => Find(i) == (i < first ? 0 : places[i]));
        }

        int Find(int i) => SlotOf(table.Find(znodes, children[i].PathHash, children[i].NameText));
    }

    /// <summary>Children in the order of their names wait for their places, and each first use must see them.</summary>
    [Theory]
    [InlineData("find"), InlineData("has"), InlineData("add"), InlineData("remove"), InlineData("list")]
    public void A_large_table_has_its_newest_children(string firstUse)
    {
        var slots = new ZnodeSlots();
        var znodes = new ZnodeAddresses(slots);
        slots.Take(Make("", 0));
        var table = new ChildTable(Many);
        var places = new List<int>();
        for (int run = 2, number = 0; run <= 2 * WaitingChildren.Most + 2; run++)
        {
            for (int i = 0; i < run; i++)
            {
                string name = $"child-{number++:D6}";
                places.Add(slots.Take(Make(name, HashOf(name, collide: false))));
                Assert.True(table.TryAdd(znodes, slots[places[^1]]));
            }

            Use(slots[places[^2]], places[^2]);
        }

        AssertListed();

        void Use(Znode child, int slot)
        {
            if (firstUse == "find")
                Assert.Equal(slot, SlotOf(table.Find(znodes, child.PathHash, child.NameText)));
            else if (firstUse == "has")
                Assert.True(table.Has(znodes, child.PathHash, child.NameText));
            else if (firstUse == "add")
                Assert.False(table.TryAdd(znodes, child));
            else if (firstUse == "list")
                AssertListed();
            else if (places.Remove(slot))
                table.Remove(child);
        }

        void AssertListed() => Assert.Equal(places, SlotsIn(table));
    }

    [Fact]
    public void No_name_is_added_twice_whatever_its_letters_are() => Cases.ForAll(300, (byte[] steps) =>
    {
        string[] names = ["a", "ab", "a\u00e9", "b", "\u00e9", "\u00e9a", "\u0100", "\u65e5", "~"];
        var slots = new ZnodeSlots();
        var znodes = new ZnodeAddresses(slots);
        var table = new ChildTable();
        var model = new HashSet<string>();
        slots.Take(Make("", 0));
        foreach (string name in steps.Select(step => names[step % names.Length]))
        {
            Znode child = Make(name, HashOf(name, collide: false));

            Assert.Equal(model.Contains(name), table.Has(znodes, child.PathHash, name));
            Assert.Equal(model.Add(name), table.TryAdd(znodes, slots[slots.Take(child)]));
        }
    });

    [Fact]
    public void Removal_in_the_order_of_a_listing_crowds_no_entries()
    {
        var entries = new ChildEntries(children: 0);
        for (int slot = 1; slot <= Many; slot++)
            entries.Add(ChildEntries.EntryOf(HashOf($"{slot}", collide: false), ZnodeAddress.OfSlot(slot)));

        foreach (ulong listed in entries.Entries.ToArray().Where(entry => entry != 0))
            entries.Remove(listed);

        Assert.Equal((0, false), (entries.Count, entries.IsCrowded));
    }

    private static bool Agree(ChildTable table, ZnodeAddresses znodes, Dictionary<string, int> model, bool collide)
    {
        return model.Values.Order().SequenceEqual(SlotsIn(table))
            && table.NameLength == model.Keys.Sum(name => name.Length)
            && Enumerable.Range(0, 64).Select(i => $"{i}").All(FindsAsTheModelDoes);

        bool FindsAsTheModelDoes(string name) =>
            SlotOf(table.Find(znodes, HashOf(name, collide), name)) == model.GetValueOrDefault(name)
            && table.Has(znodes, HashOf(name, collide), name) == model.ContainsKey(name);
    }

    private static IEnumerable<int> SlotsIn(ChildTable table)
    {
        var listed = new ZnodeAddress[table.Count];
        table.CopyTo(listed);
        return listed.Select(address => address.Slot).Order();
    }

    private static int SlotOf(Znode found) => found.IsNone ? 0 : found.Slot;

    // Colliding hashes share their upper half, some share all.
    private static ulong HashOf(string name, bool collide) =>
        collide ? (ulong)name.Length << 32 : PathHash.Child(PathHash.Root(seed: 0), name);

    private static Znode Make(string name, ulong hash) =>
        new(name, [], new ZnodeHeader(hash, 0, AclTable.OpenId, 0, 0));
}
