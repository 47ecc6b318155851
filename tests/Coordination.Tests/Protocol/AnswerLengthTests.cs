using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Tests.Protocol;

public sealed class AnswerLengthTests
{
    private static readonly string[] Names = [.. Enumerable.Range(0, 10_000).Select(static number => $"n{number}")];

    [Theory, InlineData(OpCode.GetChildren2), InlineData(OpCode.GetEphemerals), InlineData(OpCode.MultiRead)]
    public void The_room_for_a_long_answer_is_nearly_its_length_and_never_more(OpCode operation)
    {
        var list = new GetChildrenResponse(Names, default);
        Response body = operation switch
        {
            OpCode.GetChildren2 => list,
            OpCode.GetEphemerals => new GetEphemeralsResponse([.. Names.Select(static name => ZPath.Root / name)]),
            _ => new MultiResponse(
            [
                new OperationResult(OpCode.GetChildren, ErrorCode.Ok, list),
                new OperationResult(OpCode.GetData, ErrorCode.NoNode, Body: null),
                new OperationResult(OpCode.GetData, ErrorCode.Ok, new GetDataResponse(new byte[100_000], default)),
            ]),
        };
        using var writer = new JuteWriter();

        int length = AnswerEncoder.Write(
            writer, WireDialect.Coordination, xid: 1, operation, new Answer<Response> { Body = body });

        Assert.InRange(AnswerLength.AtLeast(body), length - 200, length);
    }
}
