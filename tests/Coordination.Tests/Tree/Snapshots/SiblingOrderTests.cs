using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Snapshots;

public sealed class SiblingOrderTests
{
    // Few letters and long common beginnings make names that agree in many keys, and that begin with each other.
    [Theory]
    [InlineData(0, "ab"), InlineData(7, "ab"), InlineData(8, " a~"), InlineData(125, "ab"), InlineData(300, "ab")]
    [InlineData(0, "0123456789abcdef"), InlineData(5, "a\u00e9\u4e00")]
    public void An_image_has_siblings_in_the_ordinal_order_of_their_names(int common, string letters)
    {
        var random = new Random(common);
        var tree = new Orderer();
        var names = new HashSet<string>();
        tree.Create("/parent");
        for (int i = 0; i < 3_000; i++)
        {
            string name = new string('x', common) + random.GetString(letters, random.Next(1, 20));
            if (names.Add(name))
                tree.Create($"/parent/{name}");
        }

        var walk = new ImageWalk(tree.Tree.Capture());
        List<string> walked = [];
        while (walk.TryNext(out Znode znode, out int depth))
        {
            if (depth == 2 && names.Contains(znode.NameText))
                walked.Add(znode.NameText);
        }

        Assert.Equal(names.Order(StringComparer.Ordinal), walked);
    }
}
