using Coordination.Requests;

namespace Coordination.Recipes.Internal;

/// <summary>Finds the ACL for a copy of a znode, so that protected data stays protected.</summary>
internal static class ZnodeRights
{
    private const string Digest = "digest";
    private const string Hidden = ":x";

    /// <summary>Null if the server hides digests from this client: what is hidden cannot be written again.</summary>
    public static async ValueTask<CreateOptions?> ReadAsync(
        ICoordinationClient client, ZPath path, CancellationToken cancellationToken)
    {
        GetAclResponse answer =
            await client.GetAclAsync(path, options: null, cancellationToken).ConfigureAwait(false);
        return answer.Acl.Any(IsHidden) ? null : new CreateOptions { Acl = answer.Acl };
    }

    /// <summary>
    /// Makes a copy with the default ACL, unless that would show a protected original to all. Then the copy gets the
    /// ACL of the original, and the client's own identity takes the place of hidden digests.
    /// </summary>
    /// <param name="client">The client.</param>
    /// <param name="original">The znode that is copied.</param>
    /// <param name="copy">Makes the copy. It is called again if the server refuses the ACL.</param>
    /// <param name="cancellationToken">Stops the waiting.</param>
    public static async ValueTask<T> CopyAsync<T>(
        ICoordinationClient client, ZPath original, Func<CreateOptions?, ValueTask<T>> copy,
        CancellationToken cancellationToken)
    {
        if (client is CoordinationClient { HasOpenDefaultAcl: false })
            return await copy(null).ConfigureAwait(false);
        GetAclResponse rights = await client.GetAclAsync(original, null, cancellationToken).ConfigureAwait(false);
        Acl[] shown = [.. rights.Acl.Where(static entry => !IsHidden(entry))];
        if (shown.Length < rights.Acl.Count)
        {
            try
            {
                return await copy(new CreateOptions { Acl = [.. shown, .. Acl.CreatorAll] }).ConfigureAwait(false);
            }
            catch (RequestRejectedException anonymous) when (anonymous.Code == ErrorCode.InvalidAcl)
            {
                // The client has no identity, so one of the other entries has admitted it.
            }
        }

        return await copy(shown.SequenceEqual(Acl.Open) ? null : new CreateOptions { Acl = shown })
            .ConfigureAwait(false);
    }

    // Only a client that may set the ACL sees digests.
    private static bool IsHidden(Acl entry) =>
        entry.Id.Scheme == Digest && entry.Id.Id.EndsWith(Hidden, StringComparison.Ordinal);
}
