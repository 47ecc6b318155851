using Coordination.Requests;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Gets the stat of an ephemeral znode that a transaction has created. Apache ZooKeeper before 3.8.1 and 3.9 answers
/// without it (ZOOKEEPER-4026).
/// </summary>
internal static class CreatedStat
{
    /// <summary>Returns the stat; one without a session if the znode has gone since.</summary>
    /// <exception cref="OutcomeUnknownException">
    /// The read was refused. The caller must look for its znode, as after a lost answer.
    /// </exception>
    public static async ValueTask<Stat> ReadAsync(
        ICoordinationClient client, ZPath path, OperationResult created, CancellationToken cancellationToken)
    {
        if (created.Stat is { } told && told.EphemeralOwner != SessionId.None)
            return told;
        try
        {
            return await client.ExistsAsync(path, options: null, cancellationToken).ConfigureAwait(false) ?? default;
        }
        catch (RequestRejectedException refused)
        {
            throw new OutcomeUnknownException(refused.Code, path, refused);
        }
    }
}
