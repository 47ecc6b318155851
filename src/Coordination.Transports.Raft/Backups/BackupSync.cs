using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Requests;
using Coordination.Work;

namespace Coordination.Transports.Raft.Backups;

/// <summary>
/// Waits until a replica has applied all that was committed before, as the sync of a client does. Its connection has no
/// session, which would be a write and a part of the backup. The ensemble closes it like any other when the replica
/// fails, stops or loses its majority, and that ends the wait.
/// </summary>
internal sealed class BackupSync(Completion<bool> synced) : IConnectionSink
{
    private static readonly ConnectionOrigin Own = new() { IsOwn = true };

    /// <summary>Returns false if the replica does not serve.</summary>
    public static async ValueTask<bool> TryAsync(CoordinationEnsemble ensemble, CancellationToken cancellationToken)
    {
        var synced = new Completion<bool>(WorkScheduler.For(ensemble.Options.TimeProvider));
        using var connection = (EnsembleConnection)ensemble.Accept(new BackupSync(synced), Own);
        lock (connection.State.Gate)
        {
            if (!connection.State.IsOneOfSeveral)
                return true; // It answers a write only after it has applied it.
            if (!ensemble.TakesWrites || connection.Phase == ConnectionPhase.Closed)
                return false;
            connection.Requests.AnswerInTurn(default, new SyncRequest(ZPath.Root));
        }

        synced.CancelWith(cancellationToken);
        return await synced.Task.ConfigureAwait(false);
    }

    public void OnAnswer(int xid, in Answer<Response> answer) => synced.TrySetResult(answer.Code == ErrorCode.Ok);

    public void OnClosed(CloseReason why) => synced.TrySetResult(false);

    public void OnConnected(in ConnectResponse answer)
    {
        // It asks for no session.
    }

    public void OnEvent(WatchEvent change)
    {
        // It arms no watch.
    }
}
