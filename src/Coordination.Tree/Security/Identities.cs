namespace Coordination.Tree.Security;

/// <summary>
/// The identities of a connection: those that it has authenticated, and its address. It is immutable.
/// </summary>
public sealed class Identities
{
    /// <summary>The scheme of a super user, to whom ACLs do not apply.</summary>
    public const string SuperScheme = "super";

    private const int SearchedOneByOne = 8;

    // Created at the first use, and only for many identities. An ACL can have thousands of entries to compare.
    private HashSet<AuthId>? _found;

    private Identities(IReadOnlyList<AuthId> ids, UInt128 address, bool hasAddress)
    {
        Ids = ids;
        Address = address;
        HasAddress = hasAddress;
        IsSuper = ids.Any(id => id.Scheme == SuperScheme);
    }

    /// <summary>No identity and no address: a caller inside this process.</summary>
    public static Identities Anonymous { get; } = new([], default, hasAddress: false);

    /// <summary>The authenticated identities, in the order of their authentication.</summary>
    public IReadOnlyList<AuthId> Ids { get; }

    /// <summary>
    /// The address as IPv6. An IPv4 address is mapped to IPv6. It is valid only if <see cref="HasAddress"/> is true.
    /// </summary>
    public UInt128 Address { get; }

    /// <summary>Whether the connection has an address. A caller inside this process has none.</summary>
    public bool HasAddress { get; }

    /// <summary>Whether one of the identities is a super user.</summary>
    public bool IsSuper { get; }

    /// <summary>Returns the identities of a connection that has only an address.</summary>
    public static Identities From(UInt128 address) => new([], address, hasAddress: true);

    /// <summary>Returns these identities and one more.</summary>
    public Identities With(AuthId id) =>
        Ids.Contains(id) ? this : new Identities([.. Ids, id], Address, HasAddress);

    /// <summary>Returns this address with other identities, which are all different.</summary>
    internal Identities WithOnly(IReadOnlyList<AuthId> ids) => new(ids, Address, HasAddress);

    /// <summary>Whether the connection has authenticated this identity.</summary>
    internal bool Has(AuthId id)
    {
        if (Ids.Count > SearchedOneByOne)
            return (_found ??= [.. Ids]).Contains(id);
        for (int i = 0; i < Ids.Count; i++)
        {
            if (Ids[i] == id)
                return true;
        }

        return false;
    }
}
