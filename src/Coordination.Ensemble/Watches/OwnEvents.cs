using Coordination.Ensemble.Connections;
using Coordination.Requests;

namespace Coordination.Ensemble.Watches;

/// <summary>
/// Finds out whether a write may fire a watch of its own connection. That event must come before the answer, so both go
/// through the outbox. A set in process takes several times as long on that way.
/// </summary>
internal readonly struct OwnEvents(EnsembleConnection connection)
{
    /// <summary>A longer multi is not examined, which bounds the time inside the exclusion.</summary>
    public const int MostOperations = 32;

    /// <summary>Returns false only if it is certain that none fires. Called inside the exclusion.</summary>
    public bool MayFire<T>(in T write)
        where T : IRequest => write switch
        {
            SetDataRequest set => MayFire(set.Path, WatchEventType.NodeDataChanged),
            CreateRequest create => MayFire(connection.State.Tree.PredictPath(create), WatchEventType.NodeCreated),
            DeleteRequest delete => MayFire(delete.Path, WatchEventType.NodeDeleted),
            CheckVersionRequest => false,
            MultiRequest { Operations: { Count: <= MostOperations } operations } => MayAnyFire(operations),
            _ => true,
        };

    private bool MayAnyFire(IReadOnlyList<IRequest> operations)
    {
        for (int i = 0; i < operations.Count; i++)
        {
            // A sequence number depends on the operations before it.
            IRequest operation = operations[i];
            if (operation is MultiRequest || (operation is CreateRequest create && create.Mode.IsSequential())
                || MayFire(operation))
                return true;
        }

        return false;
    }

    // The search takes longer with each ancestor, so it gets no path above the limits.
    private bool MayFire(ZPath path, WatchEventType change) =>
        !connection.State.Rules.Allows(path) || connection.State.Watches.WouldFire(connection, change, path);
}
