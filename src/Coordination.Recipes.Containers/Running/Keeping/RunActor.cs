using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Following;
using Coordination.Recipes.Containers.Running.Deciding;

namespace Coordination.Recipes.Containers.Running.Keeping;

/// <summary>Takes steps on the engine. Returns what is to be remembered of them.</summary>
/// <param name="engine">The engine.</param>
/// <param name="options">The accounts at registries, the pauses and the length of logs.</param>
/// <param name="runner">The name of the runner in the labels of its containers.</param>
/// <param name="clock">The clock.</param>
internal sealed class RunActor(
    IContainerEngine engine, ContainerRunnerOptions options, string runner, TimeProvider clock)
{
    /// <summary>The time that the last lines of a log may take. The next start waits for them.</summary>
    private static readonly TimeSpan LongestTail = TimeSpan.FromSeconds(10);

    /// <summary>The environment variable in which a container finds the fencing token of its claim.</summary>
    private const string TokenVariable = "COORDINATION_FENCING_TOKEN";

    // The caller may use the options for the next runner.
    private readonly Func<string, RegistryCredentials?>? _credentials = options.Credentials;
    private readonly int _tailLines = options.LogTailLines;

    public BackOff BackOff { get; } = new(options.FirstBackOff, options.LongestBackOff);

    /// <exception cref="ContainerEngineException">The step has failed, or its answer was lost.</exception>
    public async ValueTask<RunPast> TakeAsync(
        RunStep step, RunSight sight, IProgress<ImageProgress> progress, CancellationToken cancellationToken)
    {
        RunPast past = sight.Past;
        string id = sight.Container?.Id ?? "";
        switch (step)
        {
            case RunStep.Pull:
                string image = sight.Request.Spec.Image;
                await engine.PullAsync(image, progress, _credentials?.Invoke(image), cancellationToken)
                    .ConfigureAwait(false);
                return past with { Image = ImageSight.Pulled };
            case RunStep.Create:
                return await CreateAsync(sight, cancellationToken).ConfigureAwait(false);
            case RunStep.Start:
                await engine.StartAsync(id, cancellationToken).ConfigureAwait(false);
                return AfterStart(sight, past with { HasUpdateFailed = false });
            case RunStep.Update:
                ContainerLimits limits = sight.Request.Spec.Limits;
                await engine.UpdateAsync(id, limits, cancellationToken).ConfigureAwait(false);
                return past with { Limits = limits };
            case RunStep.Examine:
                return await ExamineAsync(sight, id, cancellationToken).ConfigureAwait(false);
            case RunStep.Stop:
                bool wasRunning = await engine.StopAsync(id, grace: null, cancellationToken).ConfigureAwait(false);
                bool isUnwanted = sight.IsClaimed == false || sight.Tag?.Fingerprint != sight.Wish?.Fingerprint;
                return wasRunning && isUnwanted ? past with { InterruptedId = id } : past;
            case RunStep.Remove:
                // Without force, a container that was started meanwhile stays. A dead one goes only by force.
                bool isDead = sight.Container?.Status == ContainerStatus.Dead;
                await engine.RemoveAsync(id, isDead, cancellationToken).ConfigureAwait(false);
                return past;
            default:
                return past;
        }
    }

    /// <summary>Returns what is to be remembered of a step that has failed, or whose answer was lost.</summary>
    /// <param name="step">The step.</param>
    /// <param name="sight">What was known before the step.</param>
    /// <param name="failure">Why it has failed.</param>
    /// <param name="now">The time since the start of the runner.</param>
    public RunPast AfterFailure(RunStep step, RunSight sight, Exception failure, TimeSpan now)
    {
        RunPast next =
            sight.Past.AfterFailure(failure.Message, now, BackOff) with { HasUpdateFailed = step == RunStep.Update };
        return step switch
        {
            // The image was pulled, but somebody has removed it since.
            RunStep.Create when failure is ContainerEngineException { Error: ContainerEngineError.NoSuchImage } =>
                next with { Image = ImageSight.Missing },

            // Only the engine knows which limits the container has.
            RunStep.Create or RunStep.Update => next with { Limits = null },

            // The container may have run. After its removal there is no way to know, and a job must not run twice.
            RunStep.Start when failure is ContainerEngineException { Error: ContainerEngineError.Unreachable } =>
                AfterStart(sight, next),
            _ => next,
        };
    }

    private static RunPast AfterStart(RunSight sight, RunPast past) =>
        sight.Tag?.Since == sight.Wish?.Since ? past with { WasStarted = true } : past;

    private async ValueTask<RunPast> CreateAsync(RunSight sight, CancellationToken cancellationToken)
    {
        ContainerRequest request = sight.Request;
        ContainerSpec spec = request.Spec;
        RunWish wish = sight.Wish ?? throw new InvalidOperationException("Nothing is asked.");
        var environment = new Dictionary<string, string>(spec.Environment);
        if (request.Claim is { FencingToken: > 0 } claim)
            environment[TokenVariable] = $"{claim.FencingToken}"; // A scheduler may pass on its own.
        try
        {
            await engine.CreateAsync(
                spec with
                {
                    Name = request.Name,
                    Environment = environment,
                    Labels = RunTag.LabelsFor(wish, request, runner),
                },
                cancellationToken).ConfigureAwait(false);
            return sight.Past with { Image = ImageSight.Unknown, Limits = spec.Limits };
        }
        catch (ContainerEngineException missing) when (
            missing.Error == ContainerEngineError.NoSuchImage && sight.Past.Image == ImageSight.Unknown)
        {
            return sight.Past with { Image = ImageSight.Missing };
        }
    }

    private async ValueTask<RunPast> ExamineAsync(RunSight sight, string id, CancellationToken cancellationToken)
    {
        if (sight.Container is not { } ended)
            return sight.Past.AfterRemoval();
        ContainerRestart restart = sight.Request.Restart;
        IReadOnlyList<string> tail = _tailLines > 0 && RunPast.FailureOf(ended, restart) is not null
            ? await ReadTailAsync(id, cancellationToken).ConfigureAwait(false) : [];
        return sight.Past.AfterEnd(ended, restart, tail, sight.Now, BackOff);
    }

    private async ValueTask<IReadOnlyList<string>> ReadTailAsync(string id, CancellationToken cancellationToken)
    {
        var tail = new List<string>();
        using var limit = new SilenceLimit(clock, LongestTail);
        try
        {
            await limit.WaitAsync(token => ReadTailAsync(id, tail, token), cancellationToken).ConfigureAwait(false);
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Some log drivers cannot be read, or hang. The end of the container is noted all the same.
        }

        return ReportText.Tail(tail);
    }

    private async ValueTask<bool> ReadTailAsync(string id, List<string> tail, CancellationToken cancellationToken)
    {
        var last = new ContainerLogOptions { Tail = _tailLines };
        await foreach (ContainerLogLine line in engine.ReadLogsAsync(id, last, cancellationToken)
            .ConfigureAwait(false))
            tail.Add(line.Text);
        return true;
    }
}
