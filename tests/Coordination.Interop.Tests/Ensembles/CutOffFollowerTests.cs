using Coordination.Interop.Tests.Recipes;
using Coordination.Interop.Tests.ZooKeeper;
using Coordination.Recipes;
using Coordination.Recipes.Locks;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Ensembles;

/// <summary>
/// A follower that has lost its leader goes on answering its clients for a while (syncLimit), and meanwhile the leader
/// expires their sessions: what its answers say about a session proves nothing.
/// </summary>
public sealed class CutOffFollowerTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    // Longer than a machine stands still: a session must not end before the follower is cut off.
    private static readonly TimeSpan SessionTimeout = TimeSpan.FromSeconds(16);

    // It answers for 45 s after its leader has fallen silent, far longer than a session stands.
    private static readonly ZooKeeperServerOptions Options = new() { TickTimeMs = 500, SyncLimit = 90 };

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lock_held_through_a_follower_is_given_up_before_another_has_it(bool holdsForLong)
    {
        Counterpart.Require(ZooKeeperInstallation.Missing);
        await using ZooKeeperEnsemble ensemble = await ZooKeeperEnsemble.StartAsync(Options);
        int follower = await ensemble.FindFollowerAsync();
        await using CoordinationClient far = await ConnectAsync(ensemble.Members[follower]);
        await using CoordinationClient near = await ConnectAsync(ensemble.Members[(follower + 1) % 3]);
        LockLease mine = await far.Lock("/lock").AcquireAsync();
        var lost = new TaskCompletionSource();
        await using CancellationTokenRegistration told = mine.Lost.Register(lost.SetResult);
        if (holdsForLong)
            await RenewAsync(mine); // Past what the grant itself has proven.

        ensemble.Links.Stall(follower);
        Task<LockLease> next = near.Lock("/lock").AcquireAsync().AsTask();
        LockLease theirs = await next.WaitAsync(Patience, TimeProvider.System);
        bool isHeld = mine.IsHeld;
        await lost.Task.WaitAsync(Patience, TimeProvider.System);
        ensemble.Links.Heal(follower);
        await theirs.DisposeAsync();
        LockLease again = await far.Lock("/lock").AcquireAsync().AsTask().WaitAsync(Patience, TimeProvider.System);

        Assert.False(isHeld);
        Assert.True(again.FencingToken > theirs.FencingToken);
        Assert.True(theirs.FencingToken > mine.FencingToken);
    }

    /// <summary>Waits until the lease was proven anew a few times.</summary>
    private static async Task RenewAsync(LockLease lease)
    {
        for (int renewals = 0; renewals < 3; renewals++)
        {
            long before = lease.ValidUntil;
            await Havoc.WaitUntilAsync(() => lease.ValidUntil != before);
        }

        Assert.True(lease.IsHeld);
    }

    private static ValueTask<CoordinationClient> ConnectAsync(ZooKeeperServer server) =>
        CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server.ConnectString)),
            new CoordinationClientOptions { SessionTimeout = SessionTimeout });
}
