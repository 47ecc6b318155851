using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Running.Deciding;

/// <summary>
/// Decides the next step for a container from what is asked and what the engine shows. Each step leaves its trace in
/// the engine, so a runner that is killed between two steps goes on where it was.
/// </summary>
internal static class RunRule
{
    private static readonly ContainerLimits NoLimits = new();

    public static RunDecision Decide(RunSight sight)
    {
        RunDecision next = Choose(sight);

        // An end is noted at once. So a container that is reported as backing off has been examined, and the next
        // runner does not start a job again that has succeeded during a pause.
        if (next.Step is RunStep.Rest or RunStep.Examine || sight.Now >= sight.Past.RetryAt)
            return next;

        // An attempt has failed. Whatever follows waits for the end of the pause.
        bool isToRun = next.Step is RunStep.Pull or RunStep.Create or RunStep.Start
            || (next.Step == RunStep.Update
                && sight.Container?.Status is ContainerStatus.Created or ContainerStatus.Exited);
        return new RunDecision(
            RunStep.Rest, isToRun ? ContainerRunState.BackingOff : next.State, sight.Past.RetryAt);
    }

    private static RunDecision Choose(RunSight sight)
    {
        if (sight is { Container: not null, Tag: null })
            return sight.Wish is null ? default : Refuse("Another container has the name.");
        if (sight is { Wish: null, Container: not null, IsHostKnown: false })
            return Rest(ContainerRunState.Unknown);
        if (sight.Wish is not { } wish || sight.IsClaimed == false)
            return End(sight);
        if (wish.Request is not { } request)
            return Refuse(wish.Fault);
        if (sight is not { Container: { } container, Tag: { } tag })
            return Begin(sight, request);
        if (request.Claim?.FencingToken < tag.FencingToken)
            return Refuse("The container belongs to a later claim.");
        return tag.Fingerprint == wish.Fingerprint ? Keep(sight, request, container, tag) : End(sight);
    }

    private static RunDecision Refuse(string problem) =>
        new(RunStep.Rest, ContainerRunState.Refused, Until: null, problem);

    private static RunDecision Rest(ContainerRunState? state) => new(RunStep.Rest, state);

    /// <summary>There is to be no container, or another one.</summary>
    private static RunDecision End(RunSight sight) => sight.Container?.Status switch
    {
        null => Rest(sight.Wish is null ? null : sight.Past.End ?? ContainerRunState.Unclaimed),
        ContainerStatus.Running or ContainerStatus.Paused or ContainerStatus.Restarting =>
            new RunDecision(sight.MayStop ? RunStep.Stop : RunStep.Rest, ContainerRunState.Stopping),
        ContainerStatus.Removing => Rest(ContainerRunState.Stopping),
        _ => new RunDecision(RunStep.Remove, ContainerRunState.Stopping),
    };

    /// <summary>There is no container.</summary>
    private static RunDecision Begin(RunSight sight, ContainerRequest request)
    {
        if (sight.Past.End is { } end)
            return Rest(end);
        if (sight.Past.WasStarted && request.Restart == ContainerRestart.Never)
            return new RunDecision(RunStep.Examine, ContainerRunState.Failed);
        if (HoldBack(sight) is { } waiting)
            return waiting;
        bool mustPull = sight.Past.Image == ImageSight.Missing
            || (request.PullsAlways && sight.Past.Image != ImageSight.Pulled);
        return mustPull
            ? new RunDecision(RunStep.Pull, ContainerRunState.Pulling)
            : new RunDecision(RunStep.Create, ContainerRunState.Starting);
    }

    /// <summary>The container is the one that is asked for.</summary>
    private static RunDecision Keep(RunSight sight, ContainerRequest request, ContainerDetails container, RunTag tag)
    {
        switch (container.Status)
        {
            case ContainerStatus.Running or ContainerStatus.Restarting:
                return Watch(sight, request, container);
            case ContainerStatus.Paused:
                return Rest(ContainerRunState.Paused);
            case ContainerStatus.Created:
                return Start(sight);
            case ContainerStatus.Exited when tag.Since != sight.Wish?.Since:
                return End(sight); // It has done its work for an earlier request.
            case ContainerStatus.Exited when container.Id == sight.Past.InterruptedId:
                return End(sight); // Its claim or its spec came back while the runner stopped it.
            case ContainerStatus.Exited when sight.Past.ExaminedStart != container.StartedAt:
                return new RunDecision(RunStep.Examine, ContainerRunState.BackingOff);
            case ContainerStatus.Exited:
                return sight.Past.End is { } end ? Rest(end) : Start(sight);
            case ContainerStatus.Unknown:
                return Rest(ContainerRunState.Unknown);
            default:
                return End(sight);
        }
    }

    // New limits come first: with the old ones, the container may never run for long enough to be seen running.
    private static RunDecision Start(RunSight sight) => HoldBack(sight) ?? new RunDecision(
        HasLimits(sight) || sight.Past.HasUpdateFailed ? RunStep.Start : RunStep.Update, ContainerRunState.Starting);

    private static bool HasLimits(RunSight sight)
    {
        ContainerLimits limits = sight.Request.Spec.Limits;
        return limits == NoLimits || limits == (sight.Past.Limits ?? sight.Container?.Limits);
    }

    /// <summary>Returns the wait for the claim or for the turn to start; null if there is none.</summary>
    private static RunDecision? HoldBack(RunSight sight) => sight switch
    {
        { IsClaimed: null } => new(RunStep.Rest, ContainerRunState.Pending, Until: null, sight.ClaimProblem),
        { WaitsFor: { } other } =>
            new(RunStep.Rest, ContainerRunState.Pending, Until: null, $"It waits for '{other}' of its group."),
        _ => null,
    };

    private static RunDecision Watch(RunSight sight, ContainerRequest request, ContainerDetails container)
    {
        if (container.Health == ContainerHealth.Unhealthy && request.Restart != ContainerRestart.Never)
            return new RunDecision(RunStep.Stop, ContainerRunState.Unhealthy);
        ContainerRunState state = container.Health switch
        {
            ContainerHealth.Starting => ContainerRunState.Starting,
            ContainerHealth.Unhealthy => ContainerRunState.Unhealthy,
            _ => ContainerRunState.Running,
        };
        return HasLimits(sight) ? Rest(state) : new RunDecision(RunStep.Update, state);
    }
}
