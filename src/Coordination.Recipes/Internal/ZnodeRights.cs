using Coordination.Requests;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Reads the rights of a znode whose data gets a new znode. The new one has the same rights, not those of the client
/// that makes it.
/// </summary>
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

    /// <summary>Whether the digest of an entry is hidden. Only a client that may set the ACL sees digests.</summary>
    public static bool IsHidden(Acl entry) =>
        entry.Id.Scheme == Digest && entry.Id.Id.EndsWith(Hidden, StringComparison.Ordinal);
}
