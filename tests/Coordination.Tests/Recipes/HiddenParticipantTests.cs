using Coordination.Recipes.Partitioning;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;
using Coordination.Work;

namespace Coordination.Tests.Recipes;

/// <summary>One participant of a recipe creates znodes that the others cannot read.</summary>
public sealed class HiddenParticipantTests
{
    private readonly InMemoryClient _world = new();
    private readonly CoordinationClient _hidden;

    public HiddenParticipantTests() => _hidden = _world.Connect(static options =>
    {
        options.Auth.Add(new AuthCredentials("digest", "owner:secret"u8.ToArray()));
        options.DefaultAcl = Acl.CreatorAll;
    });

    [Fact]
    public void Its_line_of_writers_stops_no_counter()
    {
        CoordinationClient client = _world.Connect();
        _world.Finish(client.Counter("/count").AddAsync(1));
        _world.Finish(_hidden.CreateAsync("/count/_writers"));

        Assert.Equal(2, _world.Finish(client.Counter("/count").AddAsync(1)));
    }

    [Fact]
    public void A_member_of_partitions_logs_an_error_and_gets_the_shards_when_they_are_free()
    {
        var log = new RecordingLogger();
        int requests = 0;
        var bounded = new ObstructedTransport(_world.Ensemble.Transport) { Holds = _ => ++requests > 500 };
        CoordinationClient client = _world.ConnectOver(bounded, options => options.LoggerFactory = log);
        _world.Finish(client.CreateAsync("/shards"));
        List<int> ofHidden = Join(_hidden);

        List<int> shards = Join(client);

        Assert.Equal([0, 1], ofHidden.Order());
        Assert.Equal([1], shards); // The other member sees this one, and gives it its share.
        Assert.Contains(log.Lines, static line => line.Id == 7403);
        _world.Finish(_hidden.DisposeAsync());
        PassSeconds(30);
        Assert.Equal([0, 1], shards.Order());
    }

    private List<int> Join(CoordinationClient client)
    {
        var shards = new List<int>();
        var options = new PartitionOptions { Id = $"{client.Session.Id}" };
        _ = client.Partitions("/shards", 2, options).RunAsync(async (lease, over) =>
        {
            shards.Add(lease.Shard);
            await _world.Clock.DelayAsync(TimeSpan.FromDays(1), over).ConfigureAwait(false);
        });
        PassSeconds(3);
        return shards;
    }

    private void PassSeconds(int count)
    {
        for (int second = 0; second < count; second++)
            _world.Clock.PassMs(1_000);
    }
}
