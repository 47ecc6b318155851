using System.Globalization;

namespace Coordination.Tests.Tree.Znodes;

public sealed class DigestSumTests
{
    private const int Znodes = 5_000; // More than the places for data that is left out.

    [Fact]
    public void The_digest_is_the_same_however_often_somebody_asks_for_it()
    {
        Orderer asked = Grow(), unasked = Grow();
        for (int step = 0; step < 4_000; step++)
        {
            Change(asked, step);
            Change(unasked, step);
            _ = asked.Tree.Digest;
        }

        Assert.Equal(asked.Tree.Digest, unasked.Tree.Digest);
    }

    private static Orderer Grow()
    {
        var tree = new Orderer();
        for (int i = 0; i < Znodes; i++)
            tree.Create(PathOf(i), data: "first");
        return tree;
    }

    // Some znodes are set again and again, and some have data that is too long to be left out. Others are deleted and
    // created anew.
    private static void Change(Orderer tree, int step)
    {
        string path = PathOf(step % 3 == 0 ? step % 50 : step * 7 % Znodes);
        if (step % 11 != 0)
        {
            tree.Set(path, new string('x', step % 5 == 0 ? 1_000 + (step % 50) : step % 40));
            return;
        }

        Assert.Equal(ErrorCode.Ok, tree.Delete(path));
        tree.Create(path, data: "again");
    }

    private static string PathOf(int znode) => string.Create(CultureInfo.InvariantCulture, $"/z{znode}");
}
