using Coordination.Ensemble.Requests;
using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <inheritdoc />
internal sealed class WaitingRequest<T>(RequestHeader header, T request) : WaitingRequest
    where T : struct, IRequest
{
    public override void Take(EnsembleConnectionRequests requests) => requests.Take(header, request);

    public override long MeasureGrowth(EnsembleConnection connection) =>
        Math.Max(0, LongAnswer.Expect(connection, request) - Bytes);

    public override void Answer(EnsembleConnectionRequests requests) => requests.AnswerInTurn(header, request);
}
