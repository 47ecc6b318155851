using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client;

/// <summary>The guard of a member begins with a read. The options of the commit hold for that too.</summary>
public sealed class CommitTimeTests
{
    private readonly InMemoryClient _world = new();

    [Theory, InlineData(false, ErrorCode.OperationTimeout), InlineData(true, ErrorCode.RequestTimeout)]
    public void The_deadline_counts_from_the_call(bool isReadLate, ErrorCode code)
    {
        var server = new ObstructedTransport(_world.Ensemble.Transport);
        ICoordinationTransaction transaction = GuardedBy(_world.ConnectOver(server));
        server.Holds = static _ => true;
        server.LosesAnswer = static request => request is MultiRequest;

        Task commit = transaction.CommitAsync(new RequestOptions { Deadline = TimeSpan.FromSeconds(1) }).AsTask();
        _world.Clock.PassMs(900);
        if (isReadLate)
            server.Release();
        _world.Clock.RunPosted();
        _world.Clock.PassMs(101);

        Assert.Equal(code, (commit.Exception?.InnerException as CoordinationException)?.Code);
    }

    [Fact]
    public void It_fails_fast_without_a_server()
    {
        var link = new BreakableTransport(_world.Ensemble.Transport, isReplayed: true);
        ICoordinationTransaction transaction = GuardedBy(_world.ConnectOver(link));
        link.Break();

        Task commit = transaction.CommitAsync(new RequestOptions { FailFast = true }).AsTask();

        Assert.Equal(ErrorCode.OperationTimeout, (commit.Exception?.InnerException as CoordinationException)?.Code);
    }

    private ICoordinationTransaction GuardedBy(CoordinationClient client) => client.Transaction()
        .Guarded(_world.Finish(client.Group("/group").JoinAsync("a")).Lease!).Create("/a"); // Not null: it has joined.
}
