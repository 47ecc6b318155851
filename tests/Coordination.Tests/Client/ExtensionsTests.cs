using System.Text;
using Coordination.Calls;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports.InMemory;

namespace Coordination.Tests.Client;

public sealed class ExtensionsTests
{
    private readonly InMemoryClient _world = new();
    private readonly CoordinationClient _client;

    public ExtensionsTests() => _client = _world.Connect();

    [Fact]
    public void A_path_is_ensured_once_and_again()
    {
        _world.Finish(_client.EnsurePathAsync("/a/b/c"));
        _world.Finish(_client.SetAsync("/a/b/c", "kept"u8.ToArray()));

        _world.Finish(_client.EnsurePathAsync("/a/b/c", CreateMode.Container, new CreateOptions { FailFast = true }));
        _world.Finish(_client.EnsurePathAsync(ZPath.Root));

        Assert.Equal("kept", Text(_world.Finish(_client.GetAsync("/a/b/c"))));
    }

    [Fact]
    public void A_path_is_ensured_below_a_znode_in_which_the_client_may_create_but_not_read()
    {
        _world.Finish(_client.CreateAsync(
            "/drop", options: new CreateOptions { Acl = [new Acl(Permissions.Create, AuthId.Anyone)] }));

        _world.Finish(_client.EnsurePathAsync("/drop/a/b"));
        _world.Finish(_client.EnsurePathAsync("/drop"));

        Assert.NotNull(_world.Finish(_client.ExistsAsync("/drop/a/b")));
    }

    // A server deletes a container at any time after its last child.
    [Fact]
    public void A_path_is_ensured_although_an_ancestor_goes_meanwhile()
    {
        _world.Finish(_client.CreateAsync("/jobs"));
        var transport = new ObstructedTransport(_world.Ensemble.Transport) { Holds = one => one is CreateRequest };
        ValueTask ensuring = _world.ConnectOver(transport).EnsurePathAsync("/jobs/a");
        _world.Clock.RunPosted();

        _world.Finish(_client.DeleteAsync("/jobs"));
        transport.Holds = null;
        transport.Release();

        _world.Finish(ensuring);
        Assert.NotNull(_world.Finish(_client.ExistsAsync("/jobs/a")));
    }

    [Fact]
    public async Task Children_are_read_from_an_ensemble_that_allows_few_operations_in_a_request()
    {
        await using var ensemble = InMemoryEnsemble.Start(new() { Limits = { MultiOperations = 10 } });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(ensemble.Transport);
        for (int i = 0; i < 100; i++)
            await client.EnsurePathAsync($"/parent/{i}");

        Assert.Equal(100, (await client.GetChildrenWithDataAsync("/parent")).Count);
    }

    [Fact]
    public void Only_znodes_that_can_have_children_make_a_path()
    {
        Assert.Throws<ArgumentException>(() => { _ = _client.EnsurePathAsync("/a", CreateMode.Ephemeral); });
        Assert.Throws<ArgumentException>(() => { _ = _client.EnsurePathAsync(ZPath.SequentialPrefix("/a/")); });
    }

    [Fact]
    public void A_subtree_is_deleted_whole()
    {
        _world.Finish(_client.EnsurePathAsync("/a/b/c"));
        _world.Finish(_client.EnsurePathAsync("/a/d"));

        Assert.True(_world.Finish(_client.DeleteRecursiveAsync("/a")));
        Assert.False(_world.Finish(_client.DeleteRecursiveAsync("/a")));
        Assert.Null(_world.Finish(_client.ExistsAsync("/a")));
        Assert.Throws<ArgumentException>(() => { _ = _client.DeleteRecursiveAsync(ZPath.Root); });
    }

    [Fact]
    public void A_subtree_is_deleted_by_a_client_with_little_room()
    {
        for (int i = 0; i < 30; i++)
            _world.Finish(_client.EnsurePathAsync($"/a/{i}/b"));
        CoordinationClient narrow = _world.ConnectOver(
            new ObstructedTransport(_world.Ensemble.Transport),
            static options => (options.MaxOutstandingRequests, options.MaxWaitingRequests) = (2, 2));

        Assert.True(_world.Finish(narrow.DeleteRecursiveAsync("/a")));

        Assert.Null(_world.Finish(_client.ExistsAsync("/a")));
    }

    [Fact]
    public void A_subtree_is_deleted_that_another_client_puts_back_as_often_as_it_is_gone()
    {
        _world.Finish(_client.EnsurePathAsync("/a/b"));
        CoordinationClient person = ConnectBeforeEachDeletion("/a", () => { _ = _client.CreateAsync("/a/b"); });

        Assert.True(_world.Finish(person.DeleteRecursiveAsync("/a")));

        Assert.Null(_world.Finish(_client.ExistsAsync("/a")));
    }

    [Fact]
    public void A_subtree_that_grows_past_one_transaction_meanwhile_is_deleted_step_by_step()
    {
        int deletions = 0;
        _world.Finish(_client.EnsurePathAsync("/a/b"));
        CoordinationClient person = ConnectBeforeEachDeletion("/a", () =>
        {
            for (int i = 0; deletions < 2 && i < TreeDeletion.MostAtOnce; i++)
                _ = _client.CreateAsync($"/a/{i}");
            deletions++;
        });

        Assert.True(_world.Finish(person.DeleteRecursiveAsync("/a")));

        Assert.Null(_world.Finish(_client.ExistsAsync("/a")));
        Assert.Equal(3, deletions);
    }

    [Fact]
    public void Data_is_set_where_there_is_a_znode_and_one_is_created_where_there_is_none()
    {
        Stat created = _world.Finish(_client.SetOrCreateAsync("/a", "one"u8.ToArray()));
        Stat set = _world.Finish(_client.SetOrCreateAsync("/a", "two"u8.ToArray()));

        Assert.Equal(0, created.Version);
        Assert.Equal(1, set.Version);
        Assert.Equal(ErrorCode.NoNode, _world.Rejects(_client.SetOrCreateAsync("/x/y", default)).Code);
        Assert.Throws<ArgumentException>(
            () => { _ = _client.SetOrCreateAsync("/a", default, CreateMode.PersistentSequential); });
    }

    [Fact]
    public void Children_come_with_their_data_in_the_order_of_their_names()
    {
        _world.Finish(_client.CreateAsync("/a"));
        for (int i = 0; i < 300; i++)
            _world.Finish(_client.CreateAsync($"/a/{i:D3}", Encoding.UTF8.GetBytes($"{i}")));

        IReadOnlyList<ZNode> children = _world.Finish(_client.GetChildrenWithDataAsync("/a"));

        Assert.Equal(Enumerable.Range(0, 300).Select(i => $"/a/{i:D3}"), children.Select(child => child.Path.Value));
        Assert.Equal(Enumerable.Range(0, 300).Select(i => $"{i}"), children.Select(Text));
        Assert.Equal(ErrorCode.NoNode, _world.Rejects(_client.GetChildrenWithDataAsync("/x")).Code);
    }

    /// <summary>A client for whose requests to delete one znode something happens right before them.</summary>
    private CoordinationClient ConnectBeforeEachDeletion(ZPath path, Action happens)
    {
        var transport = new ObstructedTransport(_world.Ensemble.Transport)
        {
            Refuses = request =>
            {
                if (request is DeleteRequest delete && delete.Path == path)
                    happens();
                return null;
            },
        };
        return _world.ConnectOver(transport);
    }

    private static string Text(ZNode znode) => Encoding.UTF8.GetString(znode.Data.Span);
}
