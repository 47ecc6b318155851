using System.Globalization;
using Coordination.Ensemble;
using Coordination.Ensemble.Connections;
using Coordination.Ensemble.Watches;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Coordination.Tree.Watches;

namespace Coordination.Tests.Ensemble;

/// <summary>
/// What clients have an ensemble keep at each limit that counts things, in memory; allocated bytes are more than those
/// that stay. In a quick run a part of the default is kept, and the rest reckoned.
/// </summary>
public class LimitMemoryTests
{
    private const long Mebibyte = 1 << 20;

    private static readonly EnsembleLimits Limits = new();

    /// <summary>One in how many is kept.</summary>
    private static readonly int OneIn = TestScale.Factor > 1 ? 1 : 20;

    [Fact]
    public void All_watches_take_less_than_512_MiB()
    {
        ClientUnderTest client = new EnsembleUnderTest().Connect();
        ZPath[] paths = [.. Enumerable.Range(0, Limits.Watches / OneIn).Select(i =>
            ZPath.Parse($"/services/orders/instance-{i.ToString("D10", CultureInfo.InvariantCulture)}"))];

        Assert.InRange(OneIn * Allocations.Once(() =>
        {
            foreach (ZPath path in paths)
                client.TryExecute<AddWatchRequest, EmptyResponse>(new(path, AddWatchMode.Persistent));
        }), 100 * Mebibyte, 512 * Mebibyte);
    }

    [Fact]
    public void All_sessions_take_less_than_1_GiB()
    {
        var tree = new ZnodeTree();
        var changes = new List<Change>();
        int count = Limits.Sessions / OneIn;
        long inTree = Allocations.Once(() =>
        {
            for (int i = 1; i <= count; i++)
                tree.Apply(Open(i), changes);
        });

        long served = Allocations.Once(() => _ = new EnsembleUnderTest(tree: tree));

        Assert.InRange(OneIn * (inTree + served), 100 * Mebibyte, 1_024 * Mebibyte);

        static Command Open(int i) => new(
            new Zxid(i), 0, SessionId.None, 0, 0, 0, Coordination.Tree.Security.Identities.Anonymous,
            new CreateSessionRequest(default, 10_000, 0, RemembersAnswers: true));
    }

    [Fact]
    public void All_requests_that_wait_take_less_than_16_MiB()
    {
        ClientUnderTest client = new EnsembleUnderTest().Accept(); // Its session does not stand yet.

        Assert.InRange(Allocations.Once(() =>
        {
            for (int i = 0; i < Limits.Waiting; i++)
                client.Send(new ExistsRequest("/"));
        }), Mebibyte, 16 * Mebibyte);
    }

    [Fact]
    public void All_events_that_wait_for_a_connection_take_less_than_256_MiB()
    {
        var outbox = new Outbox(new EventBudget(Limits.WaitingEvents));

        Assert.InRange(OneIn * Allocations.Once(() =>
        {
            for (int i = 0; i < Limits.Undelivered / OneIn; i++)
                outbox.Add(new OutboundItem(new WatchEvent(WatchEventType.NodeDataChanged, "/", new Zxid(i))));
        }), 10 * Mebibyte, 256 * Mebibyte);
    }

    [Fact]
    public void All_changes_that_are_kept_for_clients_that_return_take_less_than_32_MiB()
    {
        var log = new ChangeLog(Zxid.None, Limits.LoggedChanges, Limits.LoggedBytes);
        Assert.InRange(Allocations.Once(() =>
        {
            for (int i = 1; i <= 2 * Limits.LoggedChanges; i++)
                log.Add(new Change(new Zxid(i), WatchEventType.NodeCreated, "/"));
        }), Mebibyte, 32 * Mebibyte);
        Assert.Equal(Limits.LoggedChanges, log.Count);
    }
}
