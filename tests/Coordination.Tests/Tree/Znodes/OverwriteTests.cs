using System.Buffers;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Znodes;

/// <summary>Sets of the same length, for a record in a segment and for one with an array of its own.</summary>
public sealed class OverwriteTests
{
    private readonly TreeState _state = new(TreeSettings.Default);
    private readonly Orderer _tree;

    public OverwriteTests() => _tree = Orderer.Plant(_state);

    public static TheoryData<int> Lengths => [100, 1_000, 2_000];

    private Znode Record => _state.Store.Find(ZPath.Parse("/a"), out _) ?? throw new InvalidOperationException();

    [Theory, MemberData(nameof(Lengths))]
    public void A_set_keeps_the_record_and_has_the_digest_of_a_set_that_does_not(int length)
    {
        var twin = new Orderer();
        _tree.Create("/a", data: new('a', length));
        twin.Create("/a", data: new('a', length));
        Znode before = Record;

        foreach (char letter in "bcd")
        {
            twin.Tree.Capture();
            Assert.Equal(twin.Set("/a", new(letter, length)), _tree.Set("/a", new(letter, length)));
            if (letter != 'c')
                Assert.Equal(twin.Tree.Digest, _tree.Tree.Digest);
        }

        Assert.True(before.HasRecordOf(Record));
        Assert.Equal(Write(twin.Tree.Capture()), Write(_tree.Tree.Capture()));
    }

    [Theory]
    [InlineData(RecordSegments.SetsPerLeaving - 1, 0, false)]
    [InlineData(RecordSegments.SetsPerLeaving, 0, true)]
    [InlineData(2 * RecordSegments.SetsPerLeaving, RecordSegments.LongLifeZxids, false)]
    public void A_record_is_out_of_its_segment_only_while_it_is_set_often(int sets, int zxidsBetween, bool hasLeft)
    {
        _tree.Create("/a", data: "000");
        for (int set = 1; set <= sets; set++)
        {
            _tree.Skip(zxidsBetween);
            _tree.Set("/a", FormattableString.Invariant($"{set:D3}"));
        }

        Znode before = Record;
        Assert.Equal(hasLeft, before.Segment == RecordPlace.NoSegment);

        _tree.Skip(RecordSegments.LongLifeZxids);
        Assert.Equal(sets + 1, _tree.Set("/a", "end").Version);
        Assert.NotEqual(RecordPlace.NoSegment, Record.Segment);
        Assert.Equal(!hasLeft, before.HasRecordOf(Record));
        Assert.Equal("end", _tree.Data("/a"));
    }

    [Theory, MemberData(nameof(Lengths))]
    public void An_answer_keeps_its_data_and_the_next_one_has_the_new(int length)
    {
        _tree.Create("/a", data: new('a', length));
        var answers = new List<(ReadOnlyMemory<byte> Data, char Letter)>();

        foreach (char letter in "bcdefg")
        {
            _tree.Set("/a", new('-', length));
            _tree.Set("/a", new(letter, length));
            _tree.Read(new GetDataRequest("/a"), out GetDataResponse? answer);
            answers.Add((Assert.IsType<GetDataResponse>(answer).Data, letter));
        }

        Assert.All(answers, one => Assert.Equal(Orderer.Bytes(new(one.Letter, length)), one.Data.ToArray()));
    }

    [Theory, MemberData(nameof(Lengths))]
    public void An_image_keeps_its_data(int length)
    {
        _tree.Create("/a", data: new('a', length));
        TreeImage image = _tree.Tree.Capture();
        byte[] written = Write(image);

        _tree.Set("/a", new('b', length));
        Znode copy = Record;
        _tree.Set("/a", new('c', length));

        Assert.Equal(written, Write(image));
        Assert.True(copy.HasRecordOf(Record));
    }

    [Theory, MemberData(nameof(Lengths))]
    public void A_multi_that_fails_leaves_the_data(int length)
    {
        Stat stat = _tree.Create("/a", data: new('a', length)).Stat;
        var set = new SetDataRequest("/a", Orderer.Bytes(new('b', length)), -1);

        ErrorCode code = _tree.Apply(new MultiRequest([set, new DeleteRequest("/missing", -1)])).Code;

        Assert.Equal((ErrorCode.NoNode, new string('a', length), stat), (code, _tree.Data("/a"), _tree.Stat("/a")));
    }

    [Fact]
    public void A_kept_answer_is_only_for_those_who_may_read_it()
    {
        var owner = new AuthId("digest", "ann:hash");
        _tree.Caller = Identities.Anonymous.With(owner);
        _tree.Create("/a", data: "secret");
        Assert.All(Enumerable.Range(0, 10), _ => Assert.Equal("secret", _tree.Data("/a")));
        _tree.Apply(new SetAclRequest("/a", [new Acl(Permissions.All, owner)], -1));
        Assert.All(Enumerable.Range(0, 10), _ => Assert.Equal("secret", _tree.Data("/a")));

        _tree.Caller = Identities.Anonymous;

        Assert.Equal(ErrorCode.NoAuth, _tree.Read(new GetDataRequest("/a"), out GetDataResponse? _));
    }

    private static byte[] Write(TreeImage image)
    {
        var writer = new SnapshotWriter(image);
        var bytes = new ArrayBufferWriter<byte>();
        while (writer.TryWriteChunk(bytes))
        {
        }

        return bytes.WrittenSpan.ToArray();
    }
}
