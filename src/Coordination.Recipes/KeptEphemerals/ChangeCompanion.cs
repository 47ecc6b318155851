namespace Coordination.Recipes.KeptEphemerals;

/// <summary>Adds further writes to the transaction of a change.</summary>
/// <param name="transaction">The transaction.</param>
/// <param name="seen">The znode as it was read.</param>
/// <param name="data">Its new data.</param>
/// <param name="cancellationToken">Stops the waiting.</param>
internal delegate ValueTask ChangeCompanion(
    ICoordinationTransaction transaction,
    ZNode seen,
    ReadOnlyMemory<byte> data,
    CancellationToken cancellationToken);
