using Coordination.Recipes.Pooling.Claiming;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes.Pooling;

public sealed class SliceOwnersTests
{
    [Fact]
    public void A_hidden_process_is_found_although_the_end_of_another_one_is_not_told_yet()
    {
        var world = new InMemoryClient();
        CoordinationClient client = world.Connect();
        var owners = new SliceOwners(client, "/slices");
        world.Finish(client.EnsurePathAsync("/slices/open"));
        Zxid told = world.Ensemble.LastZxid;
        owners.Note(new WatchEvent(WatchEventType.NodeCreated, "/slices/open", told));
        world.Finish(client.DeleteAsync("/slices/open"));
        var hidden = new CreateOptions { Acl = [new Acl(Permissions.Write, AuthId.Anyone)] };
        world.Finish(client.CreateAsync("/slices/hidden", options: hidden));
        Stat parent = world.Finish(client.GetAsync("/slices")).Stat;

        Exception failure = world.Fails(owners.CheckAsync(parent, told, CancellationToken.None));

        Assert.Equal(ErrorCode.NoAuth, Assert.IsType<RequestRejectedException>(failure).Code);
    }
}
