using Coordination.Recipes.Containers.Running;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Recipes.Containers.Hosting;

/// <summary>Whether this host does what it is asked.</summary>
internal sealed class ContainerRunnerHealth(ContainerService<ContainerRunner> service) : IHealthCheck
{
    /// <summary>The name of the health check.</summary>
    public const string Name = "container-runner";

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (service.Started is not { } runner)
            return Task.FromResult(new HealthCheckResult(context.Registration.FailureStatus, "Not started yet."));
        var data = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["host"] = runner.Host,
            ["state"] = $"{runner.State}",
            ["containers"] = runner.Count,
        };
        HealthStatus failed = context.Registration.FailureStatus;
        (HealthStatus status, string description) = runner.State switch
        {
            ContainerRunnerState.Starting => (failed, "The runner has not read the requests yet."),
            ContainerRunnerState.Running when !runner.HasSession => (failed, "The client has no session."),
            ContainerRunnerState.Running =>
                (HealthStatus.Healthy, $"The host is asked to run {runner.Count} containers."),
            ContainerRunnerState.EngineLost => (failed, "The container engine is lost."),
            ContainerRunnerState.Replaced => (failed, $"Another process runs the containers of '{runner.Host}'."),
            _ => (failed, "The runner has ended."),
        };
        return Task.FromResult(new HealthCheckResult(status, description, exception: null, data));
    }
}
