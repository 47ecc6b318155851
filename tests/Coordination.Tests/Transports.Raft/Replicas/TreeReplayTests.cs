using Coordination.Ensemble;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Requests;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replay decodes and applies its commands in batches.</summary>
public sealed class TreeReplayTests
{
    private const int Batch = TreeReplay.MostAtOnce;

    [Theory, InlineData(0, 8), InlineData(Batch, 8), InlineData(Batch + 1, 8), InlineData(5 * Batch, 8)]
    [InlineData(20, DecodingBatch.EndBytes / 3)] // These batches end by their size.
    public void The_tree_is_the_same_as_if_each_command_is_applied_at_once(int count, int dataBytes)
    {
        Entry[] entries = Writes(count, dataBytes);
        TreeReplay replay = Begin();

        replay.Apply(entries);

        RestoredTree result = replay.Result;
        Assert.Equal((count + 1) / 2, result.Tree.ZnodeCount - result.Stored.ZnodeCount);
        Assert.Equal(DigestAfter(entries), result.Tree.Digest);
        Assert.Equal(count, result.Header.Position.Index);
        Assert.Equal(entries.Sum(entry => entry.Payload.Length), result.ReplayedBytes);
    }

    [Theory, InlineData(3 * Batch, 8), InlineData(20, DecodingBatch.EndBytes / 3)]
    public void The_caller_may_use_the_memory_of_the_entries_again(int count, int dataBytes)
    {
        Entry[] entries = Writes(count, dataBytes);
        TreeReplay replay = Begin();
        byte[] memory = new byte[dataBytes + 1_000];

        foreach (Entry entry in entries)
        {
            entry.Payload.CopyTo(memory);
            replay.Apply([new Entry(entry.Index, entry.Term, entry.Kind, memory.AsMemory(0, entry.Payload.Length))]);
        }

        Assert.Equal(DigestAfter(entries), replay.Result.Tree.Digest);
    }

    [Fact]
    public void A_second_replay_continues_the_sums_and_the_members_of_the_first()
    {
        var members = new Membership([new Member(2, Guid.Empty, MemberRoles.Voter, "")]);
        Entry[] entries = Writes(10);
        entries[5] = new Entry(6, term: 1, EntryKind.Members, MembershipCodec.Encode(members));
        TreeReplay first = Begin();
        first.Apply(entries.AsSpan(..7));

        var second = new TreeReplay(first.Result);
        second.Apply(entries.AsSpan(7..));

        RestoredTree result = second.Result;
        Assert.Equal(entries.Sum(entry => entry.Payload.Length), result.ReplayedBytes);
        Assert.Equal((0, 10), (result.Stored.Index, result.Header.Position.Index));
        Assert.Equal(1, Assert.Single(result.EarlierMembers).Members[0].Id);
        Assert.Equal(2, result.Header.Members.Members[0].Id);
    }

    [Fact]
    public void The_caller_gets_the_fault_of_a_later_batch()
    {
        Entry[] entries = [.. Writes(2 * Batch), new(2 * Batch + 1, 1, EntryKind.Command, new byte[] { 0xff })];

        StorageException fault = Assert.Throws<StorageException>(() => Begin().Apply(entries));

        Assert.StartsWith($"Entry {entries.Length} cannot be applied", fault.Message);
    }

    [Fact]
    public void The_caller_gets_the_exception_of_the_tree()
    {
        Entry[] entries = Writes(Batch);
        entries[1] = entries[0]; // The tree refuses its zxid.

        Assert.Throws<ArgumentException>(() => Begin().Apply(entries));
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

    private static TreeReplay Begin()
    {
        var members = new Membership([new Member(1, Guid.Empty, MemberRoles.Voter, "")]);
        ClusterOrigin origin = default;
        return new(new RestoredTree(origin.NewTree(), new SnapshotHeader(default, members), origin));
    }

    private static UInt128 DigestAfter(Entry[] entries)
    {
        ClusterOrigin origin = default;
        (ZnodeTree tree, long timeMs) = (origin.NewTree(), 0);
        foreach (Entry entry in entries)
        {
            Command command = CommandEntry.Read(entry, new CallerCodec());
            Command stamped = CommandEntry.Stamp(command, entry.Index, origin, ref timeMs);
            Assert.Equal(ErrorCode.Ok, tree.Apply(stamped, []).Code);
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
}
