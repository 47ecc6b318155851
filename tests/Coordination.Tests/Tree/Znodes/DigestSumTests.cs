using System.Globalization;
using Coordination.Requests;
using Coordination.Tree.Znodes;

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

    [Fact]
    public void The_digest_is_that_of_the_state_while_two_znodes_compete_for_a_place()
    {
        Orderer asked = Grow(), unasked = Grow();
        for (int step = 0; step < 200; step++)
        {
            foreach (Orderer tree in (Orderer[])[asked, unasked])
                tree.Set(PathOf(step % 2 * 4_096), step % 7 == 0 ? "longer" : "other");
            _ = asked.Tree.Digest;
        }

        Assert.Equal(asked.Tree.Digest, unasked.Tree.Digest);
    }

    [Theory]
    [InlineData(RecordSegments.LongLifeZxids - 2, "other")] // In place, and left out.
    [InlineData(RecordSegments.LongLifeZxids - 1, "other")] // In place, and hashed at once.
    [InlineData(RecordSegments.LongLifeZxids - 2, "longer")]
    [InlineData(RecordSegments.LongLifeZxids - 1, "longer")]
    public void The_digest_is_that_of_the_state_however_long_ago_a_znode_was_set(int writesBetween, string data)
    {
        Orderer seldom = new(), often = new();
        foreach (Orderer tree in (Orderer[])[seldom, often])
            tree.Create("/a", data: "first");
        seldom.Set("/a", "again");
        _ = seldom.Tree.Digest;
        seldom.Skip(writesBetween);
        often.Skip(writesBetween);
        often.Set("/a", "again");

        Assert.Equal(often.Set("/a", data), seldom.Set("/a", data));

        Assert.Equal(often.Tree.Digest, seldom.Tree.Digest);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(1_500)] // More than the sessions that may wait for their digests.
    public void The_digest_of_sessions_is_the_same_however_often_somebody_asks_for_it(int sessions)
    {
        Assert.Equal(DigestIfAskedEvery(1), DigestIfAskedEvery(7));
        Assert.Equal(DigestIfAskedEvery(1), DigestIfAskedEvery(int.MaxValue));

        UInt128 DigestIfAskedEvery(int steps)
        {
            var tree = new Orderer();
            var random = new Random(1);
            SessionId[] open = [.. Enumerable.Range(0, sessions).Select(_ => tree.Open(remembersAnswers: true))];
            for (int xid = 1; xid < 5_000; xid++)
            {
                ref SessionId session = ref open[random.Next(sessions)];
                tree.Apply(new SetDataRequest("/", default, -1), session, xid, Math.Max(0, xid - random.Next(1, 30)));
                if (random.Next(50) == 0)
                {
                    tree.Apply(default(CloseSessionRequest), session);
                    session = tree.Open(remembersAnswers: true);
                }

                if (xid % steps == 0)
                    _ = tree.Tree.Digest;
            }

            return tree.Tree.Digest;
        }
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
