using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class PeerCodecTests
{
    private static readonly byte[] Some = [1, 2, 3];
    private static readonly Proposal[] Proposals =
        [new(long.MaxValue, EntryKind.Command, Some), new(4, EntryKind.Command, default)];

    private static readonly PeerMessage[] Messages =
    [
        new PeerMessage.Core(new Heartbeat(3, new LogPosition(5, 2), 9)),
        new PeerMessage.Commands(1, 2, 3, 4, Proposals),
        new PeerMessage.Greeting(uint.MaxValue, Some, 2),
        new PeerMessage.Change(
            7, new Member(3, new Guid(1, 2, 3, [4, 5, 6, 7, 8, 9, 10, 11]), MemberRoles.Joining, "ä:1")),
        new PeerMessage.SnapshotPart(1, new LogPosition(2, 1), 3, 4, Some),
        new PeerMessage.SnapshotWanted(new LogPosition(2, 1), 3),
        new PeerMessage.SnapshotNotice(2, 3),
        new PeerMessage.Ping(1, 2, 3, true),
        new PeerMessage.Pong(1, 2, 3),
        new PeerMessage.Digest(Some),
    ];

    /// <summary>Replicas of two versions speak to each other by these bytes while a cluster is upgraded.</summary>
    [Fact]
    public void The_format_never_changes()
    {
        const string One = "0100000000000000", Two = "0200000000000000", Three = "0300000000000000";
        string[] expected =
        [
            "0101" + "0601" + Three + "0500000000000000" + Two + "0900000000000000",
            "0201" + One + Two + "03000000" + "04000000" + "02000000"
                + "ffffffffffffff7f" + "03000000010203" + "0400000000000000" + "00000000",
            "0301" + "ffffffff" + "03000000010203" + "02",
            "0801" + "0700000000000000" + "08030000" + "10000000" + "01000000020003000405060708090a0b"
                + "04000000" + "c3a43a31",
            "0401" + One + Two + One + Three + "0400000000000000" + "03000000010203",
            "0501" + Two + One + Three,
            "0501" + Two + "0000000000000000" + Three,
            "0601" + One + Two + "03" + "01",
            "0701" + One + Two + Three,
            "0901" + "03000000010203",
        ];

        Assert.Equal(expected, Messages.Select(message => Convert.ToHexStringLower(Encode(message))));
    }

    [Fact]
    public void The_frame_around_it_never_changes()
    {
        byte[] frame = new byte[100];
        int length = PeerFrame.Write(new PeerMessage.Digest(Some), frame);

        Assert.Equal("09000000" + "6715c597" + "090103000000010203", Convert.ToHexStringLower(frame.AsSpan(0, length)));
    }

    [Fact]
    public void There_is_a_sample_of_every_kind() => Assert.Equal(
        typeof(PeerMessage).GetNestedTypes().Select(type => type.Name).Order(StringComparer.Ordinal),
        Messages.Select(message => message.GetType().Name).Order(StringComparer.Ordinal));

    [Fact]
    public void A_message_comes_back_as_it_was() => Assert.All(Messages, message =>
    {
        byte[] bytes = Encode(message);

        Assert.True(PeerCodec.TryDecode(bytes, out PeerMessage? read));
        Assert.Equal(message.GetType(), read.GetType());
        Assert.Equal(bytes, Encode(read));
    });

    [Fact]
    public void One_without_views_outlives_its_bytes() => Assert.All(Messages, message =>
    {
        byte[] bytes = Encode(message);
        byte[] received = [.. bytes];
        Assert.True(PeerCodec.TryDecode(received, out PeerMessage? read));
        if (!PeerCodec.HasViews(bytes))
            Array.Clear(received);

        Assert.Equal(bytes, Encode(read));
    });

    [Fact]
    public void One_that_is_cut_short_or_changed_never_throws() => Assert.All(Messages, message =>
    {
        byte[] bytes = Encode(message);
        for (int at = 0; at < bytes.Length; at++)
        {
            Assert.False(PeerCodec.TryDecode(bytes.AsMemory(0, at), out _));
            bytes[at] ^= 0x81;
            PeerCodec.TryDecode(bytes, out _);
            bytes[at] ^= 0x81;
        }
    });

    private static byte[] Encode(PeerMessage message)
    {
        byte[] bytes = new byte[PeerCodec.MostBytesOf(message)];
        return bytes[..PeerCodec.Encode(message, bytes)];
    }
}
