using System.Runtime.CompilerServices;
using Coordination.Recipes.Leases;
using Coordination.Tests.Client;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Tests.Recipes.Leases;

public sealed class LossSignalTests
{
    [Fact]
    public void The_session_does_not_keep_a_lease_that_was_lost_before()
    {
        var world = new InMemoryClient();
        CoordinationClient client = world.Connect();

        WeakReference signal = Lose(world, client);
        GC.Collect();

        Assert.False(signal.IsAlive);
        Assert.True(client.Session.IsValid);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static WeakReference Lose(InMemoryClient world, CoordinationClient client)
    {
        var signal = new LossSignal(client, client.Session, NullLogger.Instance);
        signal.Declare();
        world.Clock.RunPosted();
        Assert.True(signal.Token.IsCancellationRequested);
        return new WeakReference(signal);
    }
}
