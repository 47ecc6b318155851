namespace Coordination.Tree.Security;

/// <summary>
/// Decides which ACLs are valid, and what they allow (<c>PrepRequestProcessor.fixupACL</c>,
/// <c>ZooKeeperServer.checkACL</c>).
/// </summary>
internal static class AclRules
{
    /// <summary>
    /// Checks an ACL and returns the stored form: without duplicates, and with the identities of the client in place of
    /// <c>auth</c>. Returns false if the ACL is empty or has an invalid entry (<see cref="ErrorCode.InvalidAcl"/>).
    /// </summary>
    public static bool TryResolve(IReadOnlyList<Acl>? asked, Identities caller, out IReadOnlyList<Acl> resolved)
    {
        resolved = Acl.Open;
        return ReferenceEquals(asked, Acl.Open) || TryResolveEntries(asked, caller, ref resolved);
    }

    private static bool TryResolveEntries(IReadOnlyList<Acl>? asked, Identities caller, ref IReadOnlyList<Acl> resolved)
    {
        if (asked is null or { Count: 0 })
            return false;
        if (asked.Count == 1 && asked[0] == Acl.Open[0])
            return true;

        var kept = new List<Acl>(asked.Count);
        var seen = new HashSet<Acl>(asked.Count);
        foreach (Acl entry in asked)
        {
            if (seen.Add(entry) && !TryAdd(entry, caller, kept))
                return false;
        }

        resolved = kept.AsReadOnly();
        return true;
    }

    /// <summary>Whether the client can use an entry in an ACL.</summary>
    public static bool NamesSomebody(Acl entry, Identities caller)
    {
        if (entry.Id.Scheme is null || entry.Id.Id is null)
            return false;
        if (entry.Id.Scheme != AuthSchemes.Auth)
            return AuthSchemes.IsWellFormed(entry.Id) && AuthSchemes.IsText(entry.Id.Id);

        for (int i = 0; i < caller.Ids.Count; i++)
        {
            if (IsKept(caller.Ids[i]))
                return true;
        }

        return false;
    }

    /// <summary>Whether an ACL grants one of the permissions to the client.</summary>
    public static bool Allows(IReadOnlyList<Acl> acl, Permissions wanted, Identities caller)
    {
        if (caller.IsSuper)
            return true;
        if (acl is ParsedAcl kept)
            return (caller.HasAddress && kept.Allows(wanted, caller.Address)) || Allows(kept.Others, wanted, caller);

        for (int i = 0; i < acl.Count; i++)
        {
            Acl entry = acl[i];
            if ((entry.Permissions & wanted) != 0 && Names(entry.Id, caller))
                return true;
        }

        return false;
    }

    /// <summary>
    /// Returns the ACL without the hashes of digests, for clients that cannot set it (<c>FinalRequestProcessor</c>,
    /// getACL).
    /// </summary>
    public static IReadOnlyList<Acl> Masked(IReadOnlyList<Acl> acl)
    {
        if (!acl.Any(static entry => entry.Id.Scheme == AuthSchemes.Digest))
            return acl;
        return [.. acl.Select(Masked)];
    }

    private static Acl Masked(Acl entry)
    {
        int colon = entry.Id.Scheme == AuthSchemes.Digest ? entry.Id.Id.IndexOf(':') : -1;
        return colon < 0
            ? entry
            : entry with { Id = new AuthId(AuthSchemes.Digest, string.Concat(entry.Id.Id.AsSpan(0, colon), ":x")) };
    }

    private static bool TryAdd(Acl entry, Identities caller, List<Acl> kept)
    {
        if (!NamesSomebody(entry, caller))
            return false;
        if (entry.Id.Scheme != AuthSchemes.Auth)
        {
            kept.Add(entry);
            return true;
        }

        foreach (AuthId id in caller.Ids)
        {
            if (IsKept(id))
                kept.Add(entry with { Id = id });
        }

        return true;
    }

    // Whether an identity of the client replaces auth.
    private static bool IsKept(AuthId id) => AuthSchemes.ProvesIdentity(id.Scheme) && AuthSchemes.IsText(id.Id);

    private static bool Names(AuthId named, Identities caller)
    {
        if (named == AuthId.Anyone)
            return true;
        return named.Scheme == AuthSchemes.Ip
            ? caller.HasAddress && IpRange.TryParse(named.Id, out IpRange range) && range.Contains(caller.Address)
            : caller.Has(named);
    }
}
