using Coordination.Ensemble;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Requests;
using Coordination.Tests.Transports.Raft.Storage;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replay applies on a second thread.</summary>
public sealed class TreeReplayTests
{
    private const int Batch = ReplayBatch.MostCommands;

    [Theory, InlineData(0), InlineData(Batch), InlineData(Batch + 1), InlineData(3 * Batch)]
    public void The_tree_is_the_same_as_if_each_command_is_applied_at_once(int count)
    {
        Entry[] entries = Writes(count);
        using TreeReplay replay = Begin(WorkScheduler.ThreadPool);

        replay.Add(entries);
        RestoredTree result = replay.Finish();

        Assert.Equal((count + 1) / 2, result.Tree.ZnodeCount - result.Stored.ZnodeCount);
        Assert.Equal(DigestAfter(entries), result.Tree.Digest);
        Assert.Equal(count, result.Header.Position.Index);
        Assert.Equal(entries.Sum(entry => entry.Payload.Length), result.ReplayedBytes);
    }

    [Theory, InlineData(3 * Batch, 8), InlineData(20, DecodingBatch.EndBytes / 3)]
    public void The_caller_may_use_the_memory_of_the_entries_again(int count, int dataBytes)
    {
        Entry[] entries = Writes(count, dataBytes);
        using TreeReplay replay = Begin(background: null);
        byte[] memory = new byte[dataBytes + 1_000];

        foreach (Entry entry in entries)
        {
            entry.Payload.CopyTo(memory);
            replay.Add([new Entry(entry.Index, entry.Term, entry.Kind, memory.AsMemory(0, entry.Payload.Length))]);
        }

        Assert.Equal(DigestAfter(entries), replay.Finish().Tree.Digest);
    }

    [Fact]
    public void The_caller_gets_the_fault_of_a_later_batch()
    {
        Entry[] entries = [.. Writes(2 * Batch), new(2 * Batch + 1, 1, EntryKind.Command, new byte[] { 0xff })];

        StorageException fault = Assert.Throws<StorageException>(() => Begin(new OtherThread()).Add(entries));

        Assert.StartsWith($"Entry {entries.Length} cannot be applied", fault.Message);
    }

    [Fact]
    public void The_caller_gets_the_exception_of_the_other_thread()
    {
        Entry[] entries = Writes(Batch);
        entries[1] = entries[0]; // The tree refuses its zxid.
        using TreeReplay replay = Begin(new OtherThread());

        replay.Add(entries);

        Assert.Throws<ArgumentException>(replay.Finish);
    }

    [Fact]
    public void A_replay_that_is_given_up_leaves_no_work_for_another_thread()
    {
        var later = new LaterWork();
        TreeReplay replay = Begin(later);
        ZnodeTree tree = replay.Finish().Tree;
        replay.Add(Writes(Batch));

        replay.Dispose();
        Zxid last = tree.LastZxid;
        later.Run();

        Assert.Equal(last, tree.LastZxid);
    }

    [Theory]
    [InlineData(10, 8)] // The limit of entries.
    [InlineData(DecodingBatch.EndBytes / 4, 4)]
    [InlineData((DecodingBatch.EndBytes / 4) - 1, 5)]
    [InlineData(2 * DecodingBatch.EndBytes, 1)]
    public void Large_entries_are_decoded_in_smaller_batches(int bytes, int expected)
    {
        byte[] payload = new byte[bytes];
        Entry[] entries = [.. Enumerable.Range(1, 20).Select(i => new Entry(i, term: 1, EntryKind.Command, payload))];

        Assert.Equal(expected, DecodingBatch.Count(entries, most: 8));
        Assert.Equal(1, DecodingBatch.Count(entries.AsSpan(0, 1), most: 8));
    }

    private static TreeReplay Begin(IWorkScheduler? background)
    {
        var members = new Membership([new Member(1, Guid.Empty, MemberRoles.Voter, "")]);
        ClusterOrigin origin = default;
        return new(new RestoredTree(origin.NewTree(), new SnapshotHeader(default, members), origin), background);
    }

    private static UInt128 DigestAfter(Entry[] entries)
    {
        ClusterOrigin origin = default;
        (ZnodeTree tree, long timeMs) = (origin.NewTree(), 0);
        foreach (Entry entry in entries)
        {
            Command command = CommandEntry.Read(entry, new CallerCodec(), out _);
            tree.Apply(CommandEntry.Stamp(command, entry.Index, origin, ref timeMs), []);
        }

        return tree.Digest;
    }

    // Each znode is created, and then set. Its name depends on its place in the order.
    private static Entry[] Writes(int count, int dataBytes = 8)
    {
        var payloads = new PayloadBuffer();
        return [.. Enumerable.Range(1, count).Select(EntryAt)];

        Entry EntryAt(int index)
        {
            byte[] data = new byte[dataBytes];
            BitConverter.TryWriteBytes(data, index);
            Command command = ServingState.CommandOf(index % 2 == 1
                ? new CreateRequest("/z-", data, Acl.Open, CreateMode.PersistentSequential)
                : new SetDataRequest($"/z-{(index / 2) - 1:D10}", data, Version: 0));
            return new Entry(index, term: 1, EntryKind.Command, payloads.Write(new EntryOrigin(1, index), command));
        }
    }

    /// <summary>Does all work on another thread. On a busy machine the pool may leave it to the caller.</summary>
    private sealed class OtherThread : IWorkScheduler
    {
        public void Post(IThreadPoolWorkItem item)
        {
            var thread = new Thread(item.Execute);
            thread.Start();
            thread.Join();
        }
    }
}
