using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Tests.Raft.Simulated;

namespace Coordination.Tests.Raft;

/// <summary>What peers say to each other: nothing is lost on the way, and bad bytes do no harm.</summary>
public sealed class MessageCodecTests
{
    private static readonly Membership Members = new(
        [
            RaftWorld.MemberOf(1, MemberRoles.Voter) with { Address = "köln:2888" },
            RaftWorld.MemberOf(7, MemberRoles.OldVoter | MemberRoles.Leaving),
            RaftWorld.MemberOf(9, MemberRoles.Learner),
        ],
        new byte[] { 1, 2, 3 });

    private static readonly RaftMessage[] Samples =
    [
        new VoteRequest(5, new(7, 4), IsPreVote: true, IsTransfer: false),
        new VoteAnswer(5, 6, IsPreVote: false, IsGranted: true),
        new AppendRequest(
            5,
            new(7, 4),
            new Entry[] { new(8, 4, EntryKind.Command, new byte[] { 1, 2 }), new(9, 5, EntryKind.Noop, default) },
            8),
        new AppendAnswer(5, 9),
        new AppendRejection(5, 7, new(3, 2)),
        new Heartbeat(5, new(7, 4), 1L << 40),
        new HeartbeatAnswer(5, 3),
        new CommitNotice(5, new(7, 4)),
        new ReadRequest(5, 3),
        new ReadAnswer(5, 3, 7),
        new TakeOver(5),
        new SnapshotReceived(5, new(7, 4), Members),
    ];

    /// <summary>These bytes are read by all later versions.</summary>
    [Fact]
    public void The_format_never_changes()
    {
        string[] expected =
        [
            "0101050000000000000007000000000000000400000000000000" + "0100",
            "0201050000000000000006000000000000000001",
            "0301050000000000000007000000000000000400000000000000080000000000000002000000"
                + "04000000000000000102000000010205000000000000000000000000",
            "040105000000000000000900000000000000",
            "05010500000000000000070000000000000003000000000000000200000000000000",
            "06010500000000000000070000000000000004000000000000000000000000010000",
            "070105000000000000000300000000000000",
            "0801050000000000000007000000000000000400000000000000",
            "090105000000000000000300000000000000",
            "0a01050000000000000003000000000000000700000000000000",
            "0b010500000000000000",
            "0c01050000000000000007000000000000000400000000000000" + "4d000000" + "01030300010203"
                + "010101000000000000000000000000000000" + "0a00" + "6bc3b66c6e3a32383838"
                + "070607000000000000000000000000000000" + "0000"
                + "090009000000000000000000000000000000" + "0000",
        ];

        Assert.Equal(expected, Samples.Select(sample => Convert.ToHexStringLower(Encode(sample))));
    }

    [Fact]
    public void Every_message_comes_out_as_it_went_in()
    {
        foreach (RaftMessage sample in Samples)
        {
            Assert.True(MessageCodec.TryDecode(Encode(sample), out RaftMessage? message));
            Assert.Equal(sample.GetType(), message.GetType());
            Assert.Equal(Encode(sample), Encode(message));
        }
    }

    [Fact]
    public void A_message_without_views_outlives_its_bytes()
    {
        foreach (byte[] bytes in Samples.Select(Encode))
        {
            byte[] received = [.. bytes];
            Assert.True(MessageCodec.TryDecode(received, out RaftMessage? message));
            if (!MessageCodec.HasViews(bytes))
                Array.Clear(received);
            Assert.Equal(bytes, Encode(message));
        }
    }

    [Fact]
    public void A_message_that_is_cut_or_too_long_is_none()
    {
        foreach (byte[] bytes in Samples.Select(Encode))
        {
            for (int length = 0; length < bytes.Length; length++)
                Assert.False(MessageCodec.TryDecode(bytes.AsMemory(0, length), out _));
            Assert.False(MessageCodec.TryDecode((byte[])[.. bytes, 0], out _));
        }
    }

    /// <summary>
    /// What is damaged is refused, or is another sound message; it costs no memory and throws nothing.
    /// </summary>
    [Fact]
    public void Damaged_bytes_do_no_harm()
    {
        var random = new Random(1);
        long allocated = Allocations.Once(() =>
        {
            for (int i = 0; i < 20_000; i++)
            {
                byte[] bytes = Encode(Samples[i % Samples.Length]);
                for (int flips = random.Next(1, 4); flips > 0; flips--)
                    bytes[random.Next(bytes.Length)] = (byte)random.Next(256);
                if (MessageCodec.TryDecode(bytes, out RaftMessage? message))
                    Assert.Equal(bytes, Encode(message));
            }
        });

        Assert.InRange(allocated, 0, 20_000 * 4_000);
    }

    private static byte[] Encode(RaftMessage message)
    {
        byte[] bytes = new byte[MessageCodec.MostBytesOf(message)];
        return bytes[..MessageCodec.Encode(message, bytes)];
    }
}
