using System.Text;
using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Recipes.Diagnostics;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;

namespace Coordination.Tests.Recipes.ConfigSubscriptions;

/// <summary>An operator has protected a document.</summary>
public sealed class HistoryRightsTests
{
    private const string Document = "/secrets";
    private const Permissions ReadAndWrite = Permissions.Read | Permissions.Write;

    private readonly InMemoryClient _world = new();

    [Theory]
    [InlineData(Permissions.All, 10)]
    [InlineData(Permissions.All, 100_000)]
    [InlineData(ReadAndWrite, 10)] // The server hides the digests of the ACL.
    public void A_stranger_cannot_read_an_earlier_version(Permissions ofPublisher, int bytes)
    {
        CoordinationClient owner = ConnectAs("owner");
        Create(owner, bytes, [Acl.CreatorAll[0] with { Permissions = ofPublisher }]);
        ConfigPublisher publisher = owner.ConfigPublisher(Document);

        ConfigRevision revision = Replace(publisher);

        ConfigPublisher stranger = ConnectAs("stranger").ConfigPublisher(Document);
        Assert.Equal(ErrorCode.NoAuth, _world.Rejects(stranger.GetAsync(revision)).Code);
        Assert.Equal(bytes, _world.Finish(publisher.RollBackAsync(revision)).DataLength);
    }

    [Theory, InlineData(10), InlineData(100_000)]
    public void A_publisher_without_an_identity_keeps_a_version_whose_ACL_has_a_hidden_digest(int bytes)
    {
        Create(ConnectAs("owner"), bytes, [.. Acl.CreatorAll, new Acl(ReadAndWrite, AuthId.Anyone)]);
        ConfigPublisher publisher = _world.Connect().ConfigPublisher(Document);

        ConfigRevision revision = Replace(publisher);

        Assert.Equal(bytes, _world.Finish(publisher.GetAsync(revision)).Length);
    }

    [Theory, InlineData(Permissions.All), InlineData(ReadAndWrite)]
    public void A_deleted_document_comes_back_protected(Permissions ofPublisher)
    {
        CoordinationClient owner = ConnectAs("owner");
        Create(owner, 10, [Acl.CreatorAll[0] with { Permissions = ofPublisher }]);
        ConfigPublisher publisher = owner.ConfigPublisher(Document);
        ConfigRevision revision = Replace(publisher);
        _world.Finish(owner.DeleteAsync(Document));

        _world.Finish(publisher.RollBackAsync(revision));

        Assert.Equal(ErrorCode.NoAuth, _world.Rejects(ConnectAs("stranger").GetAsync(Document)).Code);
        Assert.Equal(10, _world.Finish(owner.GetAsync(Document)).Data.Length);
    }

    [Fact]
    public void A_rollback_ends_if_the_version_is_gone_before_its_ACL_is_read()
    {
        var transport = new ObstructedTransport(_world.Ensemble.Transport);
        CoordinationClient client = _world.ConnectOver(transport);
        Create(client, 10, Acl.Open);
        ConfigPublisher publisher = client.ConfigPublisher(Document);
        ConfigRevision revision = Replace(publisher);
        _world.Finish(client.DeleteAsync(Document));
        transport.Refuses = static request => request is GetAclRequest ? ErrorCode.NoNode : null;

        Assert.Equal(ErrorCode.NoNode, _world.Rejects(publisher.RollBackAsync(revision)).Code);
    }

    [Fact]
    public void A_default_ACL_applies_if_it_does_not_let_anyone_read()
    {
        Create(ConnectAs("owner"), 10, [.. Acl.CreatorAll, new Acl(ReadAndWrite, AuthId.Anyone)]);
        _world.Finish(_world.Connect().EnsurePathAsync("/.history/secrets"));
        Acl[] chosen = [new(Permissions.Admin | Permissions.Create, AuthId.Anyone)];
        CoordinationClient client = _world.Connect(options => options.DefaultAcl = chosen);

        ConfigRevision revision = Replace(client.ConfigPublisher(Document));

        Assert.Equal<Acl>(chosen, _world.Finish(client.GetAclAsync($"/.history/secrets/{revision.Name}")).Acl);
    }

    [Fact]
    public void A_publisher_that_cannot_delete_old_versions_succeeds_with_a_warning()
    {
        var log = new RecordingLogger();
        CoordinationClient client = _world.Connect(options => options.LoggerFactory = log);
        Create(client, 10, Acl.Open);
        ConfigPublisher publisher = client.ConfigPublisher(Document, mostRevisions: 1);
        Replace(publisher);
        _world.Finish(client.SetAclAsync(
            "/.history/secrets", [new Acl(Permissions.Read | Permissions.Create, AuthId.Anyone)]));

        Assert.Equal(2, _world.Finish(publisher.PublishAsync("third"u8.ToArray())).Version);

        Assert.Contains("NoAuth", Assert.Single(log.Lines, line => line.Id == EventIds.ConfigHistoryStays).Text);
    }

    private CoordinationClient ConnectAs(string name) => _world.Connect(
        options => options.Auth.Add(new AuthCredentials("digest", Encoding.UTF8.GetBytes($"{name}:secret"))));

    private void Create(CoordinationClient client, int bytes, IReadOnlyList<Acl> acl) =>
        _world.Finish(client.CreateAsync(Document, new byte[bytes], options: new CreateOptions { Acl = acl }));

    private ConfigRevision Replace(ConfigPublisher publisher)
    {
        _world.Finish(publisher.PublishAsync("second"u8.ToArray()));
        return Assert.Single(_world.Finish(publisher.GetHistoryAsync()));
    }
}
