using System.Buffers;
using System.Globalization;
using System.Runtime.InteropServices;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;

namespace Coordination.Tests.Tree.Znodes;

public sealed class RecordSegmentsTests
{
    private const int Paths = 150;

    private static readonly string HundredBytes = new('x', 100);

    private readonly TreeState _state = new(TreeSettings.Default);
    private readonly Orderer _tree;

    public RecordSegmentsTests() => _tree = Orderer.Plant(_state);

    private long AllocatedBytes => _state.Store.Segments.AllocatedBytes;

    [Fact]
    public void Records_that_move_change_no_answer_no_image_and_no_digest() => Cases.ForAll(40, (int seed) =>
    {
        var random = new Random(seed);
        Orderer tree = Orderer.Plant(new TreeState(TreeSettings.Default));
        tree.Session = tree.Open();
        var model = new Dictionary<string, (string Data, Stat Stat)>();
        var answers = new List<(ReadOnlyMemory<byte> Kept, string Data)>();
        var images = new List<(TreeImage Image, byte[] Written)>();
        for (int step = 0; step < 3_000; step++)
        {
            tree.Skip(random.Next(RecordSegments.LongLifeZxids / 50));
            Change(tree, model, random);
            string path = PathOf(random.Next(Paths));
            tree.Read(new GetDataRequest(path), out GetDataResponse? answer);
            Assert.Equal(model.GetValueOrDefault(path).Stat, answer?.Stat ?? default);
            if (answer is not null)
                answers.Add((answer.Data, model[path].Data));
            if (random.Next(500) == 0 && tree.Tree.Capture() is var image)
                images.Add((image, Write(image)));
        }

        Assert.All(answers, answer => Assert.Equal(Orderer.Bytes(answer.Data), answer.Kept.ToArray()));
        Assert.All(images, image => Assert.True(image.Written.SequenceEqual(Write(image.Image))));
        Assert.All(model, known => Assert.Equal(known.Value, (tree.Data(known.Key), tree.Stat(known.Key))));
        ZnodeTree loaded = Read(Write(tree.Tree.Capture())); // This computes the digest anew.
        Assert.Equal((tree.Tree.Digest, tree.Tree.ContentBytes), (loaded.Digest, loaded.ContentBytes));
    });

    [Fact]
    public void The_new_memory_of_a_large_tree_is_announced_in_pieces_just_before_its_use()
    {
        long announced = 0;
        _tree.Tree.AnnounceMemoryTo(memory =>
        {
            Assert.Equal(RecordSegments.AnnouncedAtOnce, memory.Length);
            memory.Fill(0xff); // A record in it would be destroyed.
            announced += memory.Length;
        });
        for (int i = 0; i < 5_000; i++)
            _tree.Create(PathOf(i), data: HundredBytes);
        Assert.Equal(0, announced);

        for (int i = 5_000; i < 60_000; i++)
            _tree.Create(PathOf(i), data: HundredBytes);

        // The segments are large enough from 2 MiB on.
        long used = _tree.Tree.ContentBytes + ((long)ZnodeHeader.Bytes * _tree.Tree.ZnodeCount);
        Assert.InRange(announced, used - (3 << 20), used - (1 << 20));
        Assert.All(Enumerable.Range(0, 60_000), i => Assert.Equal(HundredBytes, _tree.Data(PathOf(i))));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(500)]
    public void A_queue_leaves_no_memory_behind_between_the_znodes_that_stay(int depth)
    {
        for (int i = 0; i < 50_000; i++)
        {
            _tree.Create(PathOf(i), data: HundredBytes);
            if (i >= depth && (i - depth) % 50 != 0)
                _tree.Delete(PathOf(i - depth));
            AssertSegmentsAreInProportion();
        }

        Assert.All(Enumerable.Range(0, 1_000), i => Assert.Equal(HundredBytes, _tree.Data(PathOf(50 * i))));
    }

    [Theory]
    [InlineData(RecordSegments.LongLifeZxids - 1, false)]
    [InlineData(RecordSegments.LongLifeZxids, true)]
    public void A_znode_that_is_seldom_set_stays_in_the_segments(int zxidsLater, bool isInSegment)
    {
        _tree.Create("/a", data: HundredBytes);
        _tree.Skip(zxidsLater - 1);

        _tree.Set("/a", "other");

        Assert.Equal(isInSegment, _state.Store.Find("/a".AsSpan(), out _)?.Segment is > RecordPlace.NoSegment);
        Assert.Equal("other", _tree.Data("/a"));
    }

    [Fact]
    public void Sets_all_over_a_tree_leave_no_memory_behind()
    {
        const int Znodes = 2_000;
        var random = new Random(1);
        for (int i = 0; i < Znodes; i++)
            _tree.Create(PathOf(i), data: HundredBytes);

        for (int i = 0; i < 50_000; i++)
        {
            _tree.Skip(RecordSegments.LongLifeZxids);
            _tree.Set(PathOf(random.Next(Znodes)), HundredBytes);
            AssertSegmentsAreInProportion();
        }

        Assert.Equal(_tree.Tree.Digest, Read(Write(_tree.Tree.Capture())).Digest);
    }

    [Fact]
    public void The_segments_shrink_with_the_tree()
    {
        int[] order = [.. Enumerable.Range(0, 20_000)];
        foreach (int i in order)
            _tree.Create(PathOf(i), data: HundredBytes);
        long full = AllocatedBytes;
        new Random(1).Shuffle(order);

        foreach (int i in order[200..])
            _tree.Delete(PathOf(i));

        Assert.InRange(AllocatedBytes, 1, full / 5);
        Assert.All(order[..200], i => Assert.Equal(HundredBytes, _tree.Data(PathOf(i))));
    }

    [Fact]
    public void The_end_of_a_session_frees_the_segments_of_its_znodes_at_once()
    {
        _tree.Session = _tree.Open();
        for (int i = 0; i < 20_000; i++)
            _tree.Create(PathOf(i), CreateMode.Ephemeral, HundredBytes);
        long full = AllocatedBytes;

        _tree.Apply(default(CloseSessionRequest));

        Assert.InRange(AllocatedBytes, 1, full / 5);
    }

    [Fact]
    public void One_deletion_moves_only_a_few_records()
    {
        const int Znodes = 600;
        for (int i = 0; i < Znodes; i++)
            _tree.Create(PathOf(i), data: HundredBytes);
        int most = 0;

        for (int i = 0; i < Znodes; i += 2)
        {
            Znode[] before = [.. Enumerable.Range(0, _state.Store.SlotCount).Select(slot => _state.Store[slot])];
            _tree.Delete(PathOf(i));
            most = Math.Max(most, before.Where((_, slot) => HasMoved(before[slot], _state.Store[slot])).Count());
        }

        Assert.InRange(most, 1, 9);

        static bool HasMoved(Znode before, Znode after) => !after.IsNone && !after.HasRecordOf(before);
    }

    [Fact]
    public void A_queue_uses_the_same_arrays_again_and_again()
    {
        var arrays = new HashSet<byte[]>();
        for (int i = 0; i < 10_000; i++)
        {
            _tree.Create("/item", data: HundredBytes);
            _tree.Tree.TryGetData(_tree.Caller, "/item", out ReadOnlyMemory<byte> lent, out _);
            arrays.Add(ArrayOf(lent));
            _tree.Delete("/item");
        }

        Assert.InRange(arrays.Count, 2, 3);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(RecordSegments.LongestRecord - ZnodeHeader.Bytes - 1)]
    [InlineData(RecordSegments.LongestRecord - ZnodeHeader.Bytes)]
    public void An_answer_keeps_no_more_memory_alive_than_the_record_of_its_znode(int length)
    {
        _tree.Create("/a", data: new string('x', length));

        _tree.Read(new GetDataRequest("/a"), out GetDataResponse? answer);

        int recordBytes = ZnodeHeader.Bytes + 1 + length;
        // An array of its own has one more byte, which marks the data as shared.
        Assert.InRange(ArrayOf(answer!.Data).Length, length, recordBytes + 1); // Not null: the znode is there.
        Assert.Equal(recordBytes <= RecordSegments.LongestRecord ? RecordSegments.SmallestSegment : 0, AllocatedBytes);
    }

    private void AssertSegmentsAreInProportion()
    {
        long live = _tree.Tree.ContentBytes + ((long)_tree.Tree.ZnodeCount * ZnodeHeader.Bytes);
        Assert.InRange(AllocatedBytes, 0, (2 * live) + (4 * RecordSegments.SmallestSegment));
    }

    // Most steps create or delete, so that segments fill up and are emptied all the time.
    private static void Change(Orderer tree, Dictionary<string, (string Data, Stat Stat)> model, Random random)
    {
        string path = PathOf(random.Next(Paths));
        int length = random.Next(2) == 0 && model.TryGetValue(path, out (string Data, Stat) old)
            ? old.Data.Length // Such data may be set in place.
            : random.Next(RecordSegments.LongestRecord);
        string data = new((char)('a' + random.Next(26)), length);
        int choice = random.Next(10);
        if (!model.TryGetValue(path, out (string Data, Stat Stat) known))
        {
            model[path] = (data, tree.Create(path, choice < 3 ? CreateMode.Ephemeral : default, data).Stat);
        }
        else if (choice == 0)
        {
            model[path] = (data, tree.Set(path, data));
        }
        else if (choice == 1)
        {
            var answer = Assert.IsType<SetAclResponse>(tree.Apply(new SetAclRequest(path, Acl.Open, -1)).Body);
            model[path] = (known.Data, answer.Stat);
        }
        else if (choice == 2 && known.Stat.EphemeralOwner == SessionId.None)
        {
            tree.Create(path + "/child", data: data);
            tree.Delete(path + "/child");
            Stat counted = known.Stat with { Cversion = known.Stat.Cversion + 2, Pzxid = tree.Tree.LastZxid };
            model[path] = (known.Data, counted);
        }
        else if (choice is 3 or 4)
        {
            IRequest first = choice == 3 ? new SetDataRequest(path, default, -1) : new CheckVersionRequest(path, -1);
            var failing = new MultiRequest(
                [first, new DeleteRequest(path, -1), Orderer.NewCreate(path, data: data), Orderer.NewCreate(path)]);
            Assert.Equal(ErrorCode.NodeExists, tree.Apply(failing).Code);
        }
        else
        {
            Assert.Equal(ErrorCode.Ok, tree.Delete(path));
            model.Remove(path);
        }
    }

    // Every seventh name is not ASCII.
    private static string PathOf(int znode) =>
        string.Create(CultureInfo.InvariantCulture, $"/{(znode % 7 == 0 ? 'ж' : 'z')}{znode}");

    private static byte[] ArrayOf(ReadOnlyMemory<byte> data)
    {
        Assert.True(MemoryMarshal.TryGetArray(data, out ArraySegment<byte> segment));
        return segment.Array!; // Not null: there is an array.
    }

    private static byte[] Write(TreeImage image)
    {
        var written = new ArrayBufferWriter<byte>();
        var writer = new SnapshotWriter(image);
        while (writer.TryWriteChunk(written))
        {
        }

        return written.WrittenSpan.ToArray();
    }

    private static ZnodeTree Read(byte[] written)
    {
        var reader = new SnapshotReader();
        reader.TryRead(written);
        Assert.True(reader.TryFinish(out ZnodeTree? tree, out SnapshotFault? fault), fault?.Reason);
        return tree;
    }
}
