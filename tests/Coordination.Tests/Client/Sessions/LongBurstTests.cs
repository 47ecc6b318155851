using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Sessions;

/// <summary>
/// 1,000 calls at once, whose answers take 10 ms each: 1 MB at 100 MB/s. The time-out is 9,000 ms, so an answer proves
/// the session for 8,100 ms from when its request was sent.
/// </summary>
public sealed class LongBurstTests
{
    private const int Calls = 1_000;

    [Fact]
    public void A_burst_whose_answers_take_longer_than_the_proof_lasts_loses_the_session() =>
        Assert.Equal(809, CountAnswersWhileValid(ScriptedClient.Connected()));

    [Fact]
    public void With_fewer_outstanding_requests_the_same_burst_keeps_the_session() => Assert.Equal(
        Calls, CountAnswersWhileValid(ScriptedClient.Connected(options => options.MaxOutstandingRequests = 100)));

    // The server is healthy: it answers every request in its turn, heartbeats too.
    private static int CountAnswersWhileValid(ScriptedClient scripted)
    {
        ICoordinationSession session = scripted.Client.Session;
        ScriptedConnection server = scripted.Server;
        for (int i = 0; i < Calls; i++)
            _ = scripted.Client.GetAsync("/large").AsTask();

        int answered = 0;
        for (int next = 0; answered < Calls; next++)
        {
            SentRequest request = server.Sent[next];
            if (request.Body is PingRequest)
            {
                server.Answer(request.Xid, 1, EmptyResponse.Instance);
                continue;
            }

            scripted.Clock.PassMs(10);
            if (session.Lost.IsCancellationRequested)
                break;
            server.Answer(request.Xid, 1, new GetDataResponse(default, default));
            answered++;
        }

        return answered;
    }
}
