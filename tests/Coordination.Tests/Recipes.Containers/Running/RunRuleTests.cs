using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Containers.Running.Deciding;
using Coordination.Recipes.Containers.Running.Documents;
using Coordination.Recipes.Containers.Running.Keeping;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Containers.Running;

public sealed class RunRuleTests
{
    private const string Runner = "/containers/h1";

    /// <summary>More than it takes to replace a container.</summary>
    private const int MostSteps = 20;

    private static readonly TimeSpan LongerThanAnyBackOff = TimeSpan.FromHours(1);

    /// <summary>
    /// Each fate belongs to a look at the container: 0 for nothing, 1 if the runner is killed after its step, and 2 if
    /// it is killed before.
    /// </summary>
    [Property(MaxTest = 300)]
    public void A_runner_that_is_killed_between_any_two_steps_ends_where_it_should(byte[] fates, bool isJob) =>
        Run(fates, isJob);

    [Fact]
    public void A_container_of_another_request_makes_room_first()
    {
        RunWish wish = WishFor(RunnerWorld.Request());
        RunTag tag = TagOf(WishFor(RunnerWorld.Request(image: "old:1")));

        RunSight sight = SightOf(wish, tag, ContainerStatus.Running);

        Assert.Equal(RunStep.Stop, RunRule.Decide(sight).Step);
        Assert.Equal(RunStep.Rest, RunRule.Decide(sight with { MayStop = false }).Step);
        Assert.Equal(RunStep.Remove, RunRule.Decide(SightOf(wish, tag, ContainerStatus.Exited)).Step);
    }

    [Theory, InlineData(ContainerStatus.Created), InlineData(ContainerStatus.Exited)]
    public void A_container_is_not_started_before_its_claim_is_known(ContainerStatus status)
    {
        RunWish wish = WishFor(RunnerWorld.Request());
        RunSight sight = SightOf(wish, TagOf(wish), status);

        RunDecision unknown = RunRule.Decide(sight with { IsClaimed = null, ClaimProblem = "refused" });

        Assert.Equal((RunStep.Rest, "refused"), (unknown.Step, unknown.Problem));
        Assert.Equal(RunStep.Start, RunRule.Decide(sight).Step);
    }

    [Fact]
    public void After_a_failure_nothing_is_done_before_the_pause_is_over()
    {
        RunWish wish = WishFor(RunnerWorld.Request());
        RunPast failed = RunPast.None.AfterFailure("x", TimeSpan.FromSeconds(5), new BackOff(
            TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8)));
        var sight = new RunSight { Wish = wish, Past = failed, Now = TimeSpan.FromSeconds(5) };

        RunDecision early = RunRule.Decide(sight);
        RunDecision due = RunRule.Decide(sight with { Now = TimeSpan.FromSeconds(6) });

        Assert.Equal((RunStep.Rest, TimeSpan.FromSeconds(6)), (early.Step, early.Until.GetValueOrDefault()));
        Assert.Equal(RunStep.Create, due.Step);
    }

    [Fact]
    public void The_end_of_a_container_is_noted_also_during_a_pause()
    {
        RunWish wish = WishFor(RunnerWorld.Request() with { Restart = ContainerRestart.OnFailure });
        var backOff = new BackOff(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8));
        RunSight sight = SightOf(wish, TagOf(wish), ContainerStatus.Exited) with
        {
            // The answer to the start was lost, so it counts as a failure.
            Past = RunPast.None.AfterFailure("x", TimeSpan.Zero, backOff),
            Container = new ContainerDetails
            {
                Id = "1",
                Name = wish.Name,
                Status = ContainerStatus.Exited,
                StartedAt = "2030-01-01T00:00:00Z",
            },
        };

        Assert.Equal(RunStep.Examine, RunRule.Decide(sight).Step);
    }

    [Fact]
    public void An_image_that_is_removed_after_its_pull_is_pulled_again()
    {
        var actor = new RunActor(
            new FakeEngine(TimeProvider.System), new ContainerRunnerOptions(), Runner, TimeProvider.System);
        RunPast pulled = RunPast.None with { Image = ImageSight.Pulled };
        var removed = new ContainerEngineException(ContainerEngineError.NoSuchImage, "No such image.");

        RunPast past = actor.AfterFailure(RunStep.Create, new RunSight { Past = pulled }, removed, TimeSpan.Zero);

        var sight = new RunSight { Wish = WishFor(RunnerWorld.Request()), Past = past, Now = LongerThanAnyBackOff };
        Assert.Equal(RunStep.Pull, RunRule.Decide(sight).Step);
    }

    [Theory, InlineData(ContainerEngineError.Unreachable, true), InlineData(ContainerEngineError.Refused, false)]
    public void A_failed_start_of_a_job_is_repeated_unless_it_may_have_run(ContainerEngineError error, bool mayHaveRun)
    {
        var actor = new RunActor(
            new FakeEngine(TimeProvider.System), new ContainerRunnerOptions(), Runner, TimeProvider.System);
        RunWish wish = WishFor(RunnerWorld.Request() with { Restart = ContainerRestart.Never });
        RunSight before = SightOf(wish, TagOf(wish), ContainerStatus.Created);
        var failure = new ContainerEngineException(error, "The start has failed.");

        RunPast past = actor.AfterFailure(RunStep.Start, before, failure, TimeSpan.Zero);

        RunSight unstarted = before with { Past = past, Now = LongerThanAnyBackOff };
        RunSight removed = unstarted with { Container = null, Tag = null };
        Assert.Equal(RunStep.Start, RunRule.Decide(unstarted).Step);
        Assert.Equal(mayHaveRun ? RunStep.Examine : RunStep.Create, RunRule.Decide(removed).Step);
    }

    [Fact]
    public void After_a_lost_answer_the_limits_are_compared_with_those_of_the_engine()
    {
        var actor = new RunActor(
            new FakeEngine(TimeProvider.System), new ContainerRunnerOptions(), Runner, TimeProvider.System);
        var asked = new ContainerLimits { CpuMillis = 250 };
        ContainerRequest request = RunnerWorld.Request();
        RunWish wish = WishFor(request with { Spec = request.Spec with { Limits = asked } });
        var lost = new ContainerEngineException(ContainerEngineError.Unreachable, "The connection was cut.");

        RunPast past = actor.AfterFailure(
            RunStep.Update, new RunSight { Past = RunPast.None with { Limits = asked } }, lost, TimeSpan.Zero);

        RunSight sight = SightOf(wish, TagOf(wish), ContainerStatus.Running) with
        {
            Past = past,
            Now = LongerThanAnyBackOff,
        };
        Assert.Equal(RunStep.Update, RunRule.Decide(sight).Step);
    }

    [Theory, InlineData(ContainerStatus.Created), InlineData(ContainerStatus.Exited)]
    public void New_limits_come_before_each_start_and_prevent_none(ContainerStatus status)
    {
        var actor = new RunActor(
            new FakeEngine(TimeProvider.System), new ContainerRunnerOptions(), Runner, TimeProvider.System);
        var asked = new ContainerLimits { MemoryBytes = 1 << 30 };
        ContainerRequest request = RunnerWorld.Request();
        RunWish wish = WishFor(request with { Spec = request.Spec with { Limits = asked } });
        RunSight sight = SightOf(wish, TagOf(wish), status) with { Now = LongerThanAnyBackOff };
        var refused = new ContainerEngineException(ContainerEngineError.Refused, "The step has failed.");
        Assert.Equal(RunStep.Start, RunRule.Decide(sight with { Past = RunPast.None with { Limits = asked } }).Step);

        foreach (RunStep expected in (RunStep[])[RunStep.Update, RunStep.Start, RunStep.Update])
        {
            Assert.Equal(expected, RunRule.Decide(sight).Step);
            sight = sight with { Past = actor.AfterFailure(expected, sight, refused, TimeSpan.Zero) };
            Assert.Equal(ContainerRunState.BackingOff, RunRule.Decide(sight with { Now = TimeSpan.Zero }).State);
        }
    }

    [Fact]
    public void A_container_that_is_never_started_again_has_failed_once()
    {
        var ended = new ContainerDetails { Id = "1", Status = ContainerStatus.Exited, ExitCode = 3 };

        RunPast past = RunPast.None.AfterEnd(ended, ContainerRestart.Never, ["broken"], TimeSpan.Zero, new BackOff(
            TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(8)));

        Assert.Equal((ContainerRunState.Failed, 1), (past.End, past.FailureCount));
        Assert.Equal(["broken"], past.LogTail);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(4, 8)]
    [InlineData(5, 10)]
    [InlineData(int.MaxValue, 10)]
    public void Pauses_double_up_to_the_longest(int failureCount, int expectedSeconds) => Assert.Equal(
        TimeSpan.FromSeconds(expectedSeconds),
        new BackOff(TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(10)).After(failureCount));

    private static void Run(byte[] fates, bool isJob) => RunAsync(fates, isJob).GetAwaiter().GetResult();

    private static async Task RunAsync(byte[] fates, bool isJob)
    {
        var engine = new FakeEngine(TimeProvider.System);
        var actor = new RunActor(engine, new ContainerRunnerOptions(), Runner, TimeProvider.System);
        ContainerRequest request = RunnerWorld.Request(image: "new:1");
        if (isJob)
        {
            engine.Ends = static _ => 0;
            request = request with { Restart = ContainerRestart.OnFailure };
        }

        RunWish wish = WishFor(request);
        RunPast past = RunPast.None;
        TimeSpan now = TimeSpan.Zero;
        RunDecision next = default;
        for (int i = 0; i < fates.Length + MostSteps; i++)
        {
            ContainerDetails? container = await engine.InspectAsync("web-1");
            var sight = new RunSight
            {
                Wish = wish,
                Container = container,
                Tag = container is null ? null : RunTag.Of(container.Labels, Runner),
                Past = past,
                Now = now,
            };
            now += LongerThanAnyBackOff;
            next = RunRule.Decide(sight);
            int fate = i < fates.Length ? fates[i] % 3 : 0;
            if (fate != 2)
                past = await actor.TakeAsync(next.Step, sight, new PullMeter(static (_, _) => { }), default);
            if (fate != 0)
                past = RunPast.None;
        }

        Assert.Equal(RunStep.Rest, next.Step);
        Assert.Equal(isJob ? ContainerRunState.Succeeded : ContainerRunState.Running, next.State);
        string[] expected = isJob ? ["start web-1", "end web-1"] : ["start web-1"];
        Assert.Equal(expected, engine.Acts);
    }

    private static RunWish WishFor(ContainerRequest request) => new()
    {
        Name = request.Name,
        Since = new Zxid(1),
        Revision = new Zxid(2),
        Request = request,
        Fingerprint = RunCodec.FingerprintOf(request),
    };

    private static RunTag TagOf(RunWish wish) =>
        new() { Name = wish.Name, Since = wish.Since, Fingerprint = wish.Fingerprint };

    private static RunSight SightOf(RunWish wish, RunTag tag, ContainerStatus status) => new()
    {
        Wish = wish,
        Tag = tag,
        Container = new ContainerDetails { Id = "1", Name = wish.Name, Status = status },
    };
}
