using System.Buffers;
using System.Runtime.InteropServices;
using Coordination.Requests;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;
using static Coordination.Tests.Tree.Snapshots.SnapshotBytes;

namespace Coordination.Tests.Tree.Snapshots;

/// <summary>The changes between two images, followed by the snapshot of the first, are one of the second.</summary>
public sealed class TreeChangesTests
{
    [Fact]
    public void They_lead_to_the_same_tree() => Cases.ForAll(300, (int seed, byte before, byte after) =>
    {
        var history = new History(seed, 2 * before, 2 * after);

        ZnodeTree read = Read([.. history.Changes, .. history.Base], pieceBytes: 1 + (seed & 0xff));

        Assert.Equal(FiguresOf(history.Tree), FiguresOf(read));
        Assert.Equal(Write(history.Tree.Capture()), Write(read.Capture()));
    });

    // The slots of a loaded tree differ from those of the written one, so this also follows a start after a start.
    [Fact]
    public void A_loaded_tree_goes_on_alike_and_builds_on_the_same_base() => Cases.ForAll(60, (int seed) =>
    {
        var history = new History(seed, before: 200, after: 50);
        byte[] changes = history.Changes;
        for (int start = 0; start < 3; start++)
        {
            var reader = new SnapshotReader { KeepsBase = true };
            reader.TryRead([.. changes, .. history.Base]);
            Assert.True(reader.TryFinish(out ZnodeTree? read, out SnapshotFault? fault), fault?.Reason);
            for (int i = 0; i < 100; i++)
                ApplyToBoth(history.Commands.Next(history.Tree), history.Tree, read);

            TreeImage kept = Assert.IsType<TreeImage>(reader.Base);
            Assert.Equal(history.Base, Write(kept));
            changes = WriteChanges(kept, read);
        }

        Assert.Equal(Write(history.Tree.Capture()), Write(Read([.. changes, .. history.Base]).Capture()));
    });

    [Fact]
    public void Many_pages_moved_records_and_images_between_do_no_harm() => Cases.ForAll(8, (int seed) =>
    {
        var (tree, commands) = (new ZnodeTree(), new RandomCommands(seed));
        commands.RunWide(tree, 6_000);
        TreeImage first = tree.Capture();
        byte[] written = Write(first);
        for (int round = 0; round < 4; round++)
        {
            commands.Skip(RecordSegments.LongLifeZxids);
            commands.RunWide(tree, 3_000);
            commands.Run(tree, 200);

            ZnodeTree read = Read([.. WriteChanges(first, tree), .. written], SnapshotWriter.MaxChunkBytes);

            Assert.True(Write(tree.Capture()).AsSpan().SequenceEqual(Write(read.Capture())));
        }
    });

    [Fact]
    public void They_have_only_the_znodes_that_differ()
    {
        Orderer tree = Fill(2_000);
        TreeImage first = tree.Tree.Capture();
        tree.Set("/a/7", "other");
        tree.Delete("/a/1500");
        tree.Create("/a/new");
        tree.Create("/gone");
        tree.Delete("/gone");

        TreeChanges changes = Find(first, tree.Tree);

        Assert.Equal(["/a/1500"], PathsOf(changes.Removed));
        Assert.Equal(["/", "/a", "/a/7", "/a/new"], PathsOf(changes.Written));
    }

    [Fact]
    public void A_subtree_that_was_made_again_in_other_slots_replaces_the_old_one()
    {
        var tree = new Orderer();
        string[] paths = ["/a", "/a/b", "/a/b/ü", "/a/c"];
        Array.ForEach(paths, path => tree.Create(path));
        TreeImage first = tree.Tree.Capture();
        foreach (string path in (string[])["/a/b/ü", "/a/b", "/a/c", "/a"])
            Assert.Equal(ErrorCode.Ok, tree.Delete(path));
        Array.ForEach(paths[..3], path => tree.Create(path, data: "new"));

        ZnodeTree read = Read([.. WriteChanges(first, tree.Tree), .. Write(first)]);

        Assert.Equal(Write(tree.Tree.Capture()), Write(read.Capture()));
    }

    [Theory, InlineData(false), InlineData(true)]
    public void They_have_the_setting_for_quotas(bool enforce)
    {
        var tree = new Orderer(new ZnodeTree(new TreeSettings { EnforceQuota = !enforce }));
        TreeImage first = tree.Tree.Capture();
        tree.Apply(new EnforceQuotaRequest(enforce));

        Assert.Equal(enforce, Read([.. WriteChanges(first, tree.Tree), .. Write(first)]).Settings.EnforceQuota);
    }

    [Fact]
    public void The_limit_counts_the_larger_record_and_the_path()
    {
        Orderer tree = Fill(10);
        TreeImage first = tree.Tree.Capture();
        tree.Set("/a/7", "");
        int bytes = ZnodeHeader.Bytes + "7".Length + "data".Length + "/a/7".Length;

        Assert.NotNull(TreeChanges.Find(first, tree.Tree.Capture(), bytes));
        Assert.Null(TreeChanges.Find(first, tree.Tree.Capture(), bytes - 1));
    }

    [Theory, InlineData("changed"), InlineData("earlier"), InlineData("name of the parent")]
    public void Damaged_memory_gives_none(string place)
    {
        Orderer tree = Fill(10);
        TreeImage first = tree.Tree.Capture();
        tree.Set("/a/7", "other");
        TreeImage second = tree.Tree.Capture();
        Znode changed = Find(first, tree.Tree).Written[0];
        ReadOnlySpan<byte> bytes = place switch
        {
            "changed" => changed.DataSpan,
            "earlier" => first[changed.Slot].DataSpan,
            _ => second[changed.ParentSlot].Name,
        };

        MemoryMarshal.GetReference(bytes) ^= 2;

        Assert.Null(TreeChanges.Find(first, second, long.MaxValue));
    }

    [Fact]
    public void They_are_refused_before_another_tree() => Cases.ForAll(50, (int seed) =>
    {
        var history = new History(seed, before: 100, after: 20);
        var other = new Orderer(Read(history.Base)) { NowMs = long.MaxValue / 2 };
        other.Create("/zookeeper/other");

        var reader = new SnapshotReader();

        Assert.False(reader.TryRead([.. history.Changes, .. Write(other.Tree.Capture())]));
    });

    [Fact]
    public void They_are_refused_before_other_changes()
    {
        var history = new History(seed: 1, before: 100, after: 20);
        var reader = new SnapshotReader();

        Assert.False(reader.TryRead([.. history.Changes, .. history.Changes, .. history.Base]));

        Assert.Contains("changes follow other changes", reader.Fault?.Reason);
    }

    [Fact]
    public void No_beginning_of_such_a_snapshot_is_whole()
    {
        var history = new History(seed: 1, before: 30, after: 30);
        byte[] whole = [.. history.Changes, .. history.Base];

        for (int length = 0; length < whole.Length; length++)
        {
            var reader = new SnapshotReader();
            reader.TryRead(whole.AsSpan(0, length));
            Assert.False(reader.TryFinish(out _, out _));
        }
    }

    [Fact]
    public void Noise_within_them_never_crashes_the_reader() => Cases.ForAll(1_000, (int seed, uint at, byte[] noise) =>
    {
        var history = new History(seed, before: 60, after: 60);
        byte[] payload = history.Changes[SnapshotFormat.ChunkHeaderBytes..];
        int start = (int)(unchecked((at * 7_919) + (uint)seed) % (uint)payload.Length);
        noise.AsSpan(0, Math.Min(1 + (seed & 3), Math.Min(noise.Length, payload.Length - start)))
            .CopyTo(payload.AsSpan(start));

        var reader = new SnapshotReader();
        reader.TryRead([.. Chunk(payload), .. history.Base]);

        // What the digest does not cover, such as the time, may be read as it is now.
        if (reader.TryFinish(out ZnodeTree? tree, out SnapshotFault? fault))
            Assert.Equal(history.Tree.Digest, Read(Write(tree.Capture())).Digest);
        else
            Assert.NotEmpty(fault.Reason);
    });

    [Fact]
    public void Setting_the_same_ACL_again_copies_no_data()
    {
        Orderer tree = Fill(10);
        tree.Set("/a/9", new string('x', 100_000));
        TreeImage before = tree.Tree.Capture();
        var digest = tree.Tree.Digest;

        long allocated = Allocations.Once(() => tree.Apply(new SetAclRequest("/a/9", Acl.Open, AclVersion: -1)));

        Assert.InRange(allocated, 0, 50_000);
        Assert.NotEqual(digest, tree.Tree.Digest);
        Assert.Equal(digest, Read(Write(before)).Digest);
    }

    [Fact]
    public void A_record_counts_as_outlived_once_for_each_image_that_had_it()
    {
        Orderer tree = Fill(10);
        tree.Create("/zookeeper/quota/a");
        tree.Create("/zookeeper/quota/a/zookeeper_limits", data: "count=100,bytes=-1");
        tree.Create("/zookeeper/quota/a/zookeeper_stats", data: "count=0,bytes=0");
        const int RecordBytes = ZnodeHeader.Bytes + 5;
        tree.Tree.Capture();

        for (int length = 0; length < 10; length++)
            tree.Set("/a/7", new string('x', length));
        tree.Delete("/a/8");
        tree.Apply(new SetAclRequest("/a/9", Acl.ReadOnly, AclVersion: -1));
        tree.Create("/a/new");
        tree.Delete("/a/new");

        Assert.Equal(3 * RecordBytes, tree.Tree.Captured.OutlivedBytes);
    }

    [Fact]
    public void The_records_of_a_failed_transaction_do_not_count()
    {
        Orderer tree = Fill(10);
        tree.Tree.Capture();
        tree.Delete("/a/1");
        long before = tree.Tree.Captured.OutlivedBytes;

        tree.Apply(new MultiRequest(
            [new SetDataRequest("/a/7", default, -1), new DeleteRequest("/a/8", -1), new DeleteRequest("/none", -1)]));

        Assert.Equal((true, before), (before > 0, tree.Tree.Captured.OutlivedBytes));
    }

    [Fact]
    public void A_record_that_moves_to_another_segment_counts_too()
    {
        Orderer tree = Fill(2_000);
        tree.Tree.Capture();

        for (int i = 0; i < 2_000; i += 2)
            tree.Delete($"/a/{i}");

        Assert.InRange(tree.Tree.Captured.OutlivedBytes / (ZnodeHeader.Bytes + 8), 1_200, 2_000);
    }

    private static Orderer Fill(int children)
    {
        var tree = new Orderer();
        tree.Create("/a");
        for (int i = 0; i < children; i++)
            tree.Create($"/a/{i}", data: "data");
        return tree;
    }

    private static void ApplyToBoth(in Command command, ZnodeTree tree, ZnodeTree read)
    {
        var (changes, changesOfRead) = (new List<Change>(), new List<Change>());
        Assert.Equal(tree.Apply(command, changes).Code, read.Apply(command, changesOfRead).Code);
        Assert.Equal(
            changes.Select(change => (change.Type, change.Path)),
            changesOfRead.Select(change => (change.Type, change.Path)));
        Assert.Equal(tree.Digest, read.Digest);
    }

    private static string[] PathsOf(ChangedPaths paths) =>
        [.. Enumerable.Range(0, paths.Count).Select(index => paths.PathOf(index).ToString())];

    private static TreeChanges Find(TreeImage earlier, ZnodeTree tree) =>
        Assert.IsType<TreeChanges>(TreeChanges.Find(earlier, tree.Capture(), long.MaxValue));

    private static byte[] WriteChanges(TreeImage earlier, ZnodeTree tree)
    {
        var written = new ArrayBufferWriter<byte>();
        var writer = new ChangesWriter(Find(earlier, tree));
        while (writer.TryWriteChunk(written))
        {
        }

        return written.WrittenSpan.ToArray();
    }

    /// <summary>A tree after random commands, with a base that was taken among them.</summary>
    private sealed class History
    {
        public History(int seed, int before, int after)
        {
            Tree = new ZnodeTree(new TreeSettings { EnforceQuota = (seed & 1) == 0, PathSeed = (ulong)seed });
            Commands = new RandomCommands(seed);
            Commands.Run(Tree, before);
            TreeImage first = Tree.Capture();
            Commands.Run(Tree, after);
            (Base, Changes) = (Write(first), WriteChanges(first, Tree));
        }

        public ZnodeTree Tree { get; }

        public RandomCommands Commands { get; }

        public byte[] Base { get; }

        public byte[] Changes { get; }
    }
}
