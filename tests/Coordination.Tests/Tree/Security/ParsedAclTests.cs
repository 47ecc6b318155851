using Coordination.Tree.Security;

namespace Coordination.Tests.Tree.Security;

public sealed class ParsedAclTests
{
    private static readonly AuthId User = new("digest", "user:hash");

    private static readonly AuthId[] Named =
    [
        User, new("ip", "10.0.0.1"), new("ip", "10.0.0.0/8"), new("ip", "::/0"), new("ip", "::1"), new("ip", "none"),
        new("sasl", "10.0.0.1"),
    ];

    private static readonly Identities[] Callers =
    [
        Identities.Anonymous, Identities.Anonymous.With(User), Identities.From(1), Identities.From(0xffff_0a00_0001),
        Identities.From(0xffff_0a01_0000).With(User),
    ];

    [Fact]
    public void It_has_the_entries_of_its_ACL_and_grants_the_same() => Cases.ForAll(300, (byte[] drawn) =>
    {
        Acl[] acl = [.. drawn.Take(4).Select(static one => new Acl((Permissions)(one % 4), Named[one % Named.Length]))];

        IReadOnlyList<Acl> parsed = ParsedAcl.From(acl);

        Assert.Equal(acl, parsed);
        Assert.All(Callers, caller => Assert.Equal(
            AclRules.Allows(acl, Permissions.Read, caller), AclRules.Allows(parsed, Permissions.Read, caller)));
    });

    [Fact]
    public void The_table_keeps_it_parsed()
    {
        var table = new AclTable();

        Assert.IsType<ParsedAcl>(table[table.Intern([new Acl(Permissions.All, Named[1])])]);
    }
}
