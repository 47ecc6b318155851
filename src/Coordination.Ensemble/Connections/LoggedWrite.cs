using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Commands;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// A write on its way through a log that orders later. The log hands it back with this object. The client's xid stands
/// here and not in the command, as commands of third-party clients have no xid.
/// </summary>
internal sealed class LoggedWrite(EnsembleConnection connection, int xid, bool endsSession) : PendingRequest
{
    private Answer<Response>? _answer;
    private bool _getsNewestZxid;

    public EnsembleConnection Connection => connection;

    /// <summary>Whether it closes the session.</summary>
    public bool EndsSession => endsSession;

    public override bool IsReady => _answer is not null;

    /// <summary>Tells its connection what the tree has answered.</summary>
    public void OnApplied(IRequest request, in Answer<Response> answer)
    {
        if (answer.Code == ErrorCode.Ok)
            connection.Requests.OnDecided(this, answer);
        else
            connection.Requests.OnDecided(this, Explain(request, answer));
    }

    /// <summary>Its outcome is known. The answer waits for its turn.</summary>
    public void Decide(in Answer<Response> answer) => _answer = answer;

    /// <summary>
    /// It is refused before the log, or was done earlier and keeps the zxid of then. The answer waits for its turn. A
    /// third-party client sends no write again, and gets the zxid of that turn: Java's takes each zxid for the newest.
    /// </summary>
    public void DecideWithoutLog(in Answer<Response> answer) =>
        (_answer, _getsNewestZxid) = (answer, !connection.RemembersAnswers);

    public override void Answer(EnsembleConnectionRequests requests)
    {
        Answer<Response> answer =
            _answer ?? throw new InvalidOperationException("It is not known yet what came of the write.");
        requests.Answer(xid, _getsNewestZxid ? answer with { Zxid = connection.State.Tree.LastZxid } : answer);
    }

    private Answer<Response> Explain(IRequest request, in Answer<Response> refusal) =>
        refusal with { Body = connection.Explain(refusal, ReusedSet.Detach(request)) };
}
