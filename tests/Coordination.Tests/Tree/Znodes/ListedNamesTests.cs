using Coordination.Requests;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Znodes;

public sealed class ListedNamesTests
{
    [Fact]
    public void A_listing_is_right_while_slots_get_other_znodes() => Cases.ForAll(20, (int seed) =>
    {
        var random = new Random(seed);
        Orderer tree = Plant(children: 0);
        var model = new HashSet<string>();
        for (int step = 0; step < 400; step++)
        {
            string name = $"{random.Next(4 * ListedNames.FewestChildren)}";
            string path = $"/q/{name}";
            IRequest change = model.Contains(name) ? new DeleteRequest(path, -1) : Orderer.NewCreate(path);
            if (random.Next(4) == 0)
                change = new MultiRequest([change, Orderer.NewCreate("/q/undone"), new DeleteRequest("/none", -1)]);
            else if (!model.Remove(name))
                model.Add(name);

            tree.Apply(change);

            Assert.Equal(model.Order(), List(tree).Order());
        }
    });

    [Theory]
    [InlineData(ListedNames.FewestChildren, ListedNames.LongestName, true)]
    [InlineData(ListedNames.FewestChildren - 1, ListedNames.LongestName, false)]
    [InlineData(ListedNames.FewestChildren, ListedNames.LongestName + 1, false)]
    public void A_name_is_kept_from_its_second_listing_on(int children, int length, bool isKept)
    {
        Orderer tree = Plant(children, length);

        IReadOnlyList<string>[] listings = [List(tree), List(tree), List(tree)];

        Assert.NotSame(listings[0][0], listings[1][0]);
        Assert.Equal(isKept, ReferenceEquals(listings[1][0], listings[2][0]));
        Assert.NotSame(listings[1], listings[2]);
    }

    [Fact]
    public void Slots_that_share_an_entry_keep_their_names_apart()
    {
        Orderer tree = Plant(children: 50);
        for (int i = 0; i < ListedNames.MostEntries - 50; i++)
            tree.Create($"/{i}");
        string[] names = [.. List(tree)];
        Assert.Equal(names, List(tree));

        foreach (string name in names)
            tree.Create($"/q/late{name}");

        Assert.Equal(names.Concat(names.Select(name => $"late{name}")).Order(), List(tree).Order());
    }

    private static Orderer Plant(int children, int length = 5)
    {
        var tree = new Orderer();
        tree.Create("/q");
        for (int i = 0; i < children; i++)
            tree.Create("/q/" + $"{i}".PadLeft(length, 'n'));
        return tree;
    }

    private static IReadOnlyList<string> List(Orderer tree)
    {
        tree.Read(new GetChildrenRequest("/q"), out GetChildrenResponse? answer);
        return Assert.IsType<GetChildrenResponse>(answer).Children;
    }
}
