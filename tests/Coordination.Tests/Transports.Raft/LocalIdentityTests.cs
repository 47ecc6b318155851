using Coordination.Transports.Raft;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft;

public sealed class LocalIdentityTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-identity-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Theory, InlineData("x509", "CN=orders"), InlineData("sasl", "orders")]
    public async Task A_client_in_the_process_has_an_identity_that_only_TCP_could_prove(string scheme, string name)
    {
        var identity = new AuthId(scheme, name);
        await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions
        {
            Directory = _directory,
            RequiredAuthSchemes = [scheme],
            LocalIdentities = [identity],
        });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        await client.CreateAsync("/own", options: new CreateOptions { Acl = Acl.CreatorAll });

        Assert.Equal(identity, Assert.Single((await client.GetAclAsync("/own")).Acl).Id);
    }

    [Theory, InlineData("X509", "CN=orders"), InlineData("super", "a"), InlineData("sasl", "")]
    public void Other_identities_are_refused(string scheme, string name)
    {
        var options = new RaftReplicaOptions { Directory = _directory, LocalIdentities = [new(scheme, name)] };

        Assert.StartsWith("LocalIdentities", Assert.Throws<OptionsValidationException>(options.Validate).Message);
    }
}
