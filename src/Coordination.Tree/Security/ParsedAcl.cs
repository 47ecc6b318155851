using System.Collections.ObjectModel;

namespace Coordination.Tree.Security;

/// <summary>
/// A stored ACL with its <c>ip</c> entries parsed. To parse one entry takes as long as a whole get, and such an ACL
/// often lists many hosts.
/// </summary>
internal sealed class ParsedAcl : ReadOnlyCollection<Acl>
{
    private readonly (Permissions Permissions, IpRange Range)[] _ranges;

    private ParsedAcl(Acl[] entries)
        : base(entries)
    {
        var ranges = new List<(Permissions, IpRange)>();
        foreach (Acl entry in entries.Where(IsIp))
        {
            if (IpRange.TryParse(entry.Id.Id, out IpRange range))
                ranges.Add((entry.Permissions, range));
        }

        _ranges = [.. ranges];
        Others = Array.FindAll(entries, static entry => !IsIp(entry));
    }

    /// <summary>The entries of other schemes.</summary>
    public IReadOnlyList<Acl> Others { get; }

    /// <summary>Returns an ACL with the same entries. It is the given one if that has no <c>ip</c> entry.</summary>
    public static IReadOnlyList<Acl> From(IReadOnlyList<Acl> acl) => acl.Any(IsIp) ? new ParsedAcl([.. acl]) : acl;

    /// <summary>Whether an <c>ip</c> entry grants one of the permissions to an address.</summary>
    public bool Allows(Permissions wanted, UInt128 address)
    {
        foreach ((Permissions granted, IpRange range) in _ranges)
        {
            if ((granted & wanted) != 0 && range.Contains(address))
                return true;
        }

        return false;
    }

    private static bool IsIp(Acl entry) => entry.Id.Scheme == AuthSchemes.Ip;
}
