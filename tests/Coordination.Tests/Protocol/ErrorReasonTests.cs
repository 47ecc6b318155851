using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Protocol;

/// <summary>Why a request failed travels between two ends of ours, and others see no byte of it.</summary>
public sealed class ErrorReasonTests
{
    private const string Reason = "the data has 101 bytes, and the ensemble takes 100 at most";

    private static readonly IRequest[] Operations = [new DeleteRequest("/a", -1), new DeleteRequest("/", -1)];

    private static readonly Answer<Response> Failed = new(
        new(9),
        ErrorCode.BadArguments,
        new MultiResponse(
        [
            new(OpCode.Delete, ErrorCode.Ok, Body: null), new(OpCode.Delete, ErrorCode.BadArguments, Body: null),
        ]));

    private static readonly Answer<Response> Explained =
        Failed with { Body = (MultiResponse)Failed.Body! with { Reason = Reason } }; // Not null: see above.

    [Theory]
    [InlineData(ErrorCode.BadArguments)]
    [InlineData(ErrorCode.InvalidAcl)]
    [InlineData(ErrorCode.MarshallingError)]
    public void It_stands_behind_the_header_of_an_error(ErrorCode code)
    {
        byte[] frame = Refuse(code, Reason);

        Assert.Equal(Reason, ErrorReason.Find(frame, code));
        Assert.Equal(DecodeFault.None, AnswerDecoder.ReadHeader(frame, out ReplyHeader header));
        Assert.Equal(new ReplyHeader(7, new(9), code), header);
    }

    [Fact]
    public void What_follows_other_codes_is_no_reason()
    {
        foreach (ErrorCode code in (ErrorCode[])[ErrorCode.Ok, ErrorCode.NoNode, ErrorCode.SessionExpired])
            Assert.Null(ErrorReason.Find(Refuse(code, Reason), code));
    }

    [Fact]
    public void A_client_of_the_first_release_skips_it()
    {
        DecodeFault fault = AnswerDecoder.ReadAnswer(
            Refuse(ErrorCode.BadArguments, Reason), WireDialect.Coordination, ProtocolLimits.Default,
            new AskedRequest(OpCode.Delete), out Answer<Response> answer);

        Assert.Equal(DecodeFault.None, fault);
        Assert.Equal(new Answer<Response>(new(9), ErrorCode.BadArguments, null), answer);
    }

    [Fact]
    public void A_long_one_is_cut_so_that_it_fits_into_the_shortest_limit_of_a_client()
    {
        byte[] frame = Refuse(ErrorCode.BadArguments, new string('€', 5_000));

        Assert.InRange(frame.Length, 1, 1_024);
        Assert.Equal(new string('€', ErrorReason.MostLength), ErrorReason.Find(frame, ErrorCode.BadArguments));
    }

    [Fact]
    public void It_stands_behind_the_slots_of_a_transaction_that_failed()
    {
        byte[] frame = Encode(WireDialect.Coordination, Explained);

        Assert.Equal(Reason, ReadResults(frame, WireDialect.Coordination).Reason);
        MultiResponse skipped = ReadResults(frame, WireDialect.Apache); // As the first release reads it.
        Assert.Equal([ErrorCode.Ok, ErrorCode.BadArguments], skipped.Results.Select(result => result.Code));
        Assert.Null(ReadResults(Encode(WireDialect.Coordination, Failed), WireDialect.Coordination).Reason);
    }

    [Fact]
    public void Nothing_changes_for_clients_of_others_nor_where_there_is_no_reason()
    {
        byte[] plain = Encode(WireDialect.Apache, Failed);

        Assert.Equal(plain, Encode(WireDialect.Apache, Explained));
        Assert.Equal(plain, Encode(WireDialect.Coordination, Failed));
        Assert.Equal(
            "00000007" + "0000000000000009" + "00000000" // ReplyHeader: xid, zxid, err.
                + "ffffffff" + "00" + "00000000" + "00000000" // MultiHeader: type, done, err; ErrorResult.
                + "ffffffff" + "00" + "fffffff8" + "fffffff8"
                + "ffffffff" + "01" + "ffffffff",
            Convert.ToHexStringLower(plain));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Bytes_that_are_none_are_no_reason_and_cost_little(int seed)
    {
        var random = new Random(seed);
        byte[] whole = Refuse(ErrorCode.BadArguments, Reason);
        for (int i = 0; i < TestScale.Cases(10_000, quick: 2_000); i++)
        {
            byte[] frame = whole[..random.Next(ReplyHeader.Length, whole.Length + 1)];
            for (int n = random.Next(4); n > 0 && frame.Length > ReplyHeader.Length; n--)
                frame[random.Next(ReplyHeader.Length, frame.Length)] = (byte)random.Next(256);
            string? reason = null;

            long allocated = Allocations.Least(() => reason = ErrorReason.Find(frame, ErrorCode.BadArguments), 4_096);

            Assert.True(
                reason is null || reason.Length <= Reason.Length,
                $"Seed {seed}, case {i}: '{reason}' from {Convert.ToHexString(frame)}");
            Assert.True(allocated <= 4_096, $"Seed {seed}, case {i}: {allocated} bytes.");
        }
    }

    [Fact]
    public void A_request_that_was_refused_for_its_lengths_or_a_number_can_be_read_to_say_why()
    {
        ZPath path = "/" + new string('x', ProtocolLimits.DefaultMaxPathBytes);
        var get = new GetDataRequest(path, Watch: true);
        var check = new CheckWatchesRequest("/a", (WatcherType)9);
        var create = new CreateRequest("/a", default, [], (CreateMode)7, WithStat: true);

        Assert.Equal(get, Reread(get));
        Assert.Equal(check, Reread(check));
        Assert.Equal(create.Mode, Assert.IsType<CreateRequest>(Reread(create)).Mode);
    }

    private static IRequest? Reread<T>(T request)
        where T : struct, IRequest
    {
        using var writer = new JuteWriter();
        RequestEncoder.Write(writer, WireDialect.Coordination, new RequestHeader(1, 0), request);
        ReadOnlySpan<byte> frame = writer.WrittenSpan[FrameScanner.PrefixBytes..];
        var receiver = new RecordingReceiver(WireDialect.Coordination);
        DecodedRequest decoded =
            RequestDecoder.Decode(frame, WireDialect.Coordination, ProtocolLimits.Default, ref receiver);
        Assert.Equal(ErrorCode.BadArguments, decoded.Fault.ToErrorCode());
        Assert.Equal(0, receiver.Count);
        return RefusedRequest.Read(frame, WireDialect.Coordination, ProtocolLimits.Default);
    }

    // Where an answer was written, behind one that waits to be sent.
    private static byte[] Refuse(ErrorCode code, string reason)
    {
        using var writer = new JuteWriter();
        writer.WriteRaw("waits"u8);
        int start = writer.Length;
        writer.WriteRaw("an answer"u8);

        int length = ErrorReason.Replace(writer, start, new ReplyHeader(7, new(9), code), reason);

        Assert.Equal("waits"u8, writer.WrittenSpan[..start]);
        byte[] frame = writer.WrittenSpan[(start + FrameScanner.PrefixBytes)..].ToArray();
        Assert.Equal(frame.Length, length);
        return frame;
    }

    private static byte[] Encode(WireDialect dialect, in Answer<Response> answer)
    {
        using var writer = new JuteWriter();
        AnswerEncoder.Write(writer, dialect, 7, OpCode.Multi, answer);
        return writer.WrittenSpan[FrameScanner.PrefixBytes..].ToArray();
    }

    private static MultiResponse ReadResults(byte[] frame, WireDialect dialect)
    {
        DecodeFault fault = AnswerDecoder.ReadAnswer(
            frame, dialect, ProtocolLimits.Default, new AskedRequest(OpCode.Multi, Operations),
            out Answer<Response> answer);
        Assert.Equal(DecodeFault.None, fault);
        Assert.Equal(ErrorCode.BadArguments, answer.Code);
        return Assert.IsType<MultiResponse>(answer.Body);
    }
}
