using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Containers.Running.Deciding;
using Coordination.Recipes.Containers.Running.Documents;
using Coordination.Recipes.Containers.Running.Keeping;
using Coordination.Requests;

namespace Coordination.Tests.Recipes.Containers.Running;

public sealed class RunTableTests
{
    [Fact]
    public void Late_news_of_the_report_of_an_earlier_container_does_not_count()
    {
        var table = new RunTable("/containers/h1");
        HostedRun run = Ask(table, RunnerWorld.Request(), revision: 7);

        Assert.Null(table.TakeReported("web-1", static _ => false));
        Assert.Equal(ReportSight.None, table.ReportOf(run));

        Assert.Same(run, table.TakeReported("web-1", static _ => true));
        Assert.Equal(ReportSight.Written, table.ReportOf(run));
    }

    [Theory, InlineData("web:1", true), InlineData("web:2", false)]
    public void A_start_during_a_change_of_the_request_counts_for_the_same_work_only(string image, bool counts)
    {
        var table = new RunTable("/containers/h1");
        HostedRun run = Ask(table, RunnerWorld.Request(), revision: 7);
        RunSight before = table.See(run, container: null, TimeSpan.Zero).Sight;

        Ask(table, RunnerWorld.Request(image: image) with { Order = 1 }, revision: 8);
        table.Note(run, before, before.Past with { WasStarted = true, FailureCount = 3 });

        Assert.Equal((counts, 0), (run.Past.WasStarted, run.Past.FailureCount));
    }

    [Fact]
    public void A_container_that_can_read_its_claim_again_gets_the_news_of_its_group()
    {
        var claim = new ContainerClaim { Id = "slice-1", Znode = "/slice" };
        ContainerRequest request = RunnerWorld.Request() with { Group = "shop", Claim = claim };
        var table = new RunTable("/containers/h1");
        HostedRun run = Ask(table, request, revision: 7);
        HostedRun other = Ask(new RunTable("/containers/h1"), request, revision: 7);
        other.IsClaimed = false;
        table.TryTakeClaim(run, isThere: true, run.Changed.Token);

        table.TryTakeClaimProblem(run, "It cannot be read.", run.Changed.Token);
        Assert.False(run.IsLeavingFor(other));

        table.TryTakeClaim(run, isThere: true, run.Changed.Token);
        Assert.True(run.IsLeavingFor(other));
    }

    [Theory]
    [InlineData(ContainerRunState.Pulling, false)]
    [InlineData(ContainerRunState.Unknown, false)]
    [InlineData(ContainerRunState.Starting, true)]
    public void Without_a_container_only_a_creation_delays_the_stop_of_a_group(ContainerRunState state, bool delays) =>
        Assert.Equal(delays, new HostedRun("app", told: null) { State = state }.MayStillRun);

    [Theory, InlineData("shop", false), InlineData("", true), InlineData(" ", true)]
    public void A_blank_group_is_no_group(string group, bool mayStart)
    {
        var table = new RunTable("/containers/h1");
        ZNode[] requests =
        [
            .. Enumerable.Range(1, 2).Select(order => new ZNode(
                $"/containers/h1/requests/web-{order}",
                new GetDataResponse(
                    RunCodec.Write(RunnerWorld.Request() with { Group = group, Order = order }), default))),
        ];

        HostedRun second = table.Take(requests, isHostKnown: true)[1].Run;

        Assert.Equal(mayStart, table.See(second, container: null, TimeSpan.Zero).Sight.WaitsFor is null);
    }

    private static HostedRun Ask(RunTable table, ContainerRequest request, long revision)
    {
        var stat = default(Stat) with { Czxid = new Zxid(7), Mzxid = new Zxid(revision) };
        var znode = new ZNode("/containers/h1/requests/web-1", new GetDataResponse(RunCodec.Write(request), stat));
        return Assert.Single(table.Take([znode], isHostKnown: true)).Run;
    }
}
