using Coordination.Recipes.Internal;
using Coordination.Recipes.Locks;
using Coordination.Recipes.Membership;
using Coordination.Requests;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>Several connections break during a read, so the client gives it up. No server has refused it.</summary>
public sealed class GivenUpReadTests
{
    private readonly InMemoryClient _world = new();
    private readonly ObstructedTransport _transport;
    private readonly CoordinationClient _client;

    public GivenUpReadTests()
    {
        _transport = new ObstructedTransport(_world.Ensemble.Transport);
        _client = _world.ConnectOver(_transport);
    }

    [Fact]
    public void A_holder_still_learns_that_its_lock_is_wanted()
    {
        CancellationToken wanted = _world.Finish(_client.Lock("/lock").AcquireAsync()).RevocationRequested;
        DistributedMutex other = _world.Connect().Lock("/lock");
        LockContender holder = _world.Finish(other.GetContendersAsync())[0];
        int gets = 0;
        _transport.LosesAnswer = request => request is GetDataRequest && ++gets <= 3;

        _world.Finish(other.RequestRevocationAsync(holder));
        Pass();

        Assert.True(wanted.IsCancellationRequested);
    }

    [Fact]
    public void An_update_that_has_happened_is_not_taken_back()
    {
        _world.Finish(UpdateAsync([1]));

        Assert.Equal([1], _world.Finish(_client.Group("/group").GetViewAsync()).Members["a"].Payload.ToArray());
    }

    [Fact]
    public void An_update_that_may_be_too_long_to_read_has_an_unknown_outcome() =>
        Assert.IsType<OutcomeUnknownException>(_world.Fails(UpdateAsync(new byte[BrokenConnections.Harmless + 1])));

    private ValueTask UpdateAsync(byte[] payload)
    {
        GroupMembership member = _world.Finish(_client.Group("/group").JoinAsync("a"));
        (bool isWritten, int gets) = (false, 0);
        _transport.LosesAnswer = request =>
            (isWritten |= request is SetDataRequest or MultiRequest) && request is GetDataRequest && ++gets <= 3;
        ValueTask update = member.UpdateAsync(payload);
        Pass();
        Assert.InRange(gets, 4, int.MaxValue);
        return update;
    }

    private void Pass()
    {
        for (int step = 0; step < 300; step++)
            _world.Clock.PassMs(100);
    }
}
