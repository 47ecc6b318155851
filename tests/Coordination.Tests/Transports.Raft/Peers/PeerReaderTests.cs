using Coordination.Raft;
using Coordination.Raft.Messages;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft.Peers;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class PeerReaderTests
{
    /// <summary>
    /// They are looked at when all have come: nothing that one of them holds was used again for another.
    /// </summary>
    [Theory]
    [InlineData(5)]
    [InlineData(70_000)]
    [InlineData(int.MaxValue)]
    public void Messages_stay_as_they_were_sent_however_the_connection_cuts_them(int mostAtOnce)
    {
        byte[][] frames = [.. Messages().Select(Frame)];
        var reader = new PeerReader(new Way([.. frames.SelectMany(static frame => frame)], mostAtOnce));

        PeerMessage[] heard = [.. frames.Select(_ => reader.Read())];

        Assert.Equal(
            frames.Select(static frame => Convert.ToHexString(frame)),
            heard.Select(static message => Convert.ToHexString(Frame(message))));
        Assert.Throws<EndOfStreamException>(() => reader.Read());
    }

    [Fact]
    public void A_connection_that_ends_within_a_message_has_ended()
    {
        byte[] frame = Frame(new PeerMessage.Pong(1, 2, 3));

        Assert.Throws<EndOfStreamException>(() => new PeerReader(new Way(frame[..^1], int.MaxValue)).Read());
    }

    [Theory, InlineData(499, 0), InlineData(500, 1)]
    public void Messages_that_each_need_an_election_time_out_give_one_warning(int takenMs, int warnings)
    {
        using var log = new RecordingLogger();
        var time = new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMilliseconds(takenMs) };
        byte[] frame = Frame(new PeerMessage.SnapshotPart(1, new LogPosition(1, 1), 0, 300_000, new byte[300_000]));
        var reader = new PeerReader(
            new Way([.. frame, .. frame], 1_000), new SlowMessages(1, 2, TimeSpan.FromMilliseconds(50), time, log));

        reader.Read();
        reader.Read();

        Assert.Equal(warnings, log.Lines.Count);
    }

    // Short and long ones in turn, and one that is longer than any buffer.
    private static IEnumerable<PeerMessage> Messages()
    {
        for (int i = 1; i <= 60; i++)
        {
            byte[] payload = new byte[i == 30 ? 300_000 : 150 * i];
            payload.AsSpan().Fill((byte)i);
            Entry[] entries = [new(i + 1, 1, EntryKind.Command, payload)];
            Proposal[] proposals = [new(i, EntryKind.Command, payload), new(i + 1, EntryKind.Command, payload)];
            yield return new PeerMessage.Core(new AppendAnswer(1, i));
            yield return new PeerMessage.Core(new AppendRequest(1, new LogPosition(i, 1), entries, i));
            yield return new PeerMessage.Commands(1, 2, 3, i, proposals);
            yield return new PeerMessage.Ping(1, i, 2, Serves: true);
        }
    }

    private static byte[] Frame(PeerMessage message)
    {
        byte[] frame = new byte[PeerFrame.HeaderBytes + PeerCodec.MostBytesOf(message)];
        return frame[..PeerFrame.Write(message, frame)];
    }

    private sealed class Way(byte[] bytes, int mostAtOnce) : MemoryStream(bytes)
    {
        public override int Read(Span<byte> buffer) => base.Read(buffer[..Math.Min(mostAtOnce, buffer.Length)]);
    }
}
