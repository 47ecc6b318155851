namespace Coordination.Recipes.Internal;

/// <summary>Tells failed work from work that ended with its client, which is no error.</summary>
internal static class ClientEnd
{
    /// <summary>
    /// Whether work has failed because its client was disposed, or the client's ensemble in this process. The work may
    /// use other clients too. So the failure counts only if this client is no longer served.
    /// </summary>
    public static bool Explains(Exception failure, ICoordinationClient client) =>
        failure is ObjectDisposedException { ObjectName: nameof(CoordinationClient) }
        && (client.State != ConnectionState.Connected || !client.Session.IsValid);

    /// <summary>
    /// Whether the client's ensemble in this process was disposed. The client has logged that already. If a client
    /// itself was disposed too early, that is a mistake, and work that ends by it should log it.
    /// </summary>
    public static bool IsOfEnsemble(ICoordinationClient client) =>
        client is CoordinationClient { Outage.IsForGood: true };

    /// <summary>Returns the end of work if the client's replica in this process has failed; else null.</summary>
    public static Exception? FailureIn(Exception end, ICoordinationClient client) =>
        client is CoordinationClient { Outage.IsByFailure: true } ? end as ObjectDisposedException : null;
}
