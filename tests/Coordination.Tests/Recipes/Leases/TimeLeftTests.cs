using Coordination.Recipes.Partitioning;
using Coordination.Recipes.Pooling;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes.Leases;

/// <summary>Applications subtract the present time from <see cref="ILease.ValidUntil"/>.</summary>
public sealed class TimeLeftTests
{
    private static readonly ZPath Path = "/held";

    private readonly InMemoryClient _world = new();

    public static TheoryData<string> Kinds => [.. Grants.Keys];

    private static Dictionary<string, Func<ICoordinationClient, ValueTask<ILease>>> Grants { get; } = new()
    {
        ["lock"] = async client => await client.Lock(Path).AcquireAsync(),
        ["multi-lock"] = async client => await client.MultiLock(["/other", Path]).AcquireAsync(),
        ["leadership"] = async client => await client.Election(Path).WaitAsync(),
        ["entry of a barrier"] = async client => await client.DoubleBarrier(Path, parties: 1).EnterAsync(),
        ["membership"] = async client => (await client.Group(Path).JoinAsync("a")).Lease!, // Not null: it has joined.
        ["item"] = TakeItemAsync,
        ["shard"] = OwnShardAsync,
        ["slice"] = ClaimSliceAsync,
    };

    [Theory, MemberData(nameof(Kinds))]
    public void A_disposed_lease_has_no_time_left(string kind)
    {
        _world.Clock.PassMs(1); // Nothing overflows at the timestamp 0.
        CoordinationClient client = _world.Connect();
        ILease lease = _world.Finish(Grants[kind](client));
        Assert.InRange(TimeLeft(lease), TimeSpan.FromSeconds(1), client.Session.Timeout);

        _world.Finish(lease.DisposeAsync());

        Assert.InRange(TimeLeft(lease), TimeSpan.MinValue, TimeSpan.Zero);
    }

    [Theory, MemberData(nameof(Kinds))]
    public void A_lease_has_no_time_left_once_its_session_has_ended_early(string kind)
    {
        CoordinationClient client = _world.Connect();
        ILease lease = _world.Finish(Grants[kind](client));

        _world.Finish(client.DisposeAsync());

        Assert.InRange(TimeLeft(lease), TimeSpan.MinValue, TimeSpan.Zero);
    }

    private static async ValueTask<ILease> TakeItemAsync(ICoordinationClient client)
    {
        await client.Queue(Path).PutAsync("a"u8.ToArray());
        return await client.Queue(Path).TakeAsync();
    }

    private static async ValueTask<ILease> OwnShardAsync(ICoordinationClient client)
    {
        var owned = new TaskCompletionSource<ShardLease>();
        _ = client.Partitions(Path, shardCount: 1).RunAsync(
            (lease, _) => Task.FromResult(owned.TrySetResult(lease)), CancellationToken.None);
        return await owned.Task;
    }

    private static async ValueTask<ILease> ClaimSliceAsync(ICoordinationClient client)
    {
        ResourcePool pool = client.ResourcePool(Path);
        var all = new PoolResources { CpuMillis = 1_000 };
        await pool.OfferAsync(new HostOffer { Name = "host", Capacity = all });
        await pool.SetTenantAsync(new PoolTenant { Name = "tenant", Quota = all });
        return await pool.ClaimAsync(new SliceRequest { Tenant = "tenant", Resources = all });
    }

    private TimeSpan TimeLeft(ILease lease) =>
        _world.Clock.GetElapsedTime(_world.Clock.GetTimestamp(), lease.ValidUntil);
}
