using Coordination.Requests;
using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// A write on its way through a log that orders later. The log hands it back with this object. The client's xid stands
/// here and not in the command, as commands of third-party clients have no xid.
/// </summary>
internal sealed class LoggedWrite(EnsembleConnection connection, int xid, bool endsSession) : PendingRequest
{
    private Answer<Response>? _answer;
    private bool _isRefused;

    public EnsembleConnection Connection => connection;

    /// <summary>Whether it closes the session.</summary>
    public bool EndsSession => endsSession;

    public override bool IsReady => _answer is not null;

    /// <summary>Its outcome is known. The answer waits for its turn.</summary>
    public void Decide(in Answer<Response> answer) => _answer = answer;

    /// <summary>
    /// It never comes to the log. The answer waits for its turn, and gets the zxid of that moment: Java's client takes
    /// the zxid of each answer for the newest that it has seen.
    /// </summary>
    public void Refuse(in Answer<Response> answer) => (_answer, _isRefused) = (answer, true);

    public override void Answer(EnsembleConnectionRequests requests)
    {
        Answer<Response> answer =
            _answer ?? throw new InvalidOperationException("It is not known yet what came of the write.");
        requests.Answer(xid, _isRefused ? answer with { Zxid = connection.State.Tree.LastZxid } : answer);
    }
}
