using Coordination.Recipes.Containers.Registration;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Recipes.Containers.Hosting;

/// <summary>Whether the containers of this host are registered as they are.</summary>
internal sealed class ContainerRegistrationHealth(ContainerService<ContainerRegistrar> service) : IHealthCheck
{
    /// <summary>The name of the health check.</summary>
    public const string Name = "containers";

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (service.Started is not { } registrar)
            return Task.FromResult(new HealthCheckResult(context.Registration.FailureStatus, "Not started yet."));
        var data = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["host"] = registrar.Host,
            ["state"] = $"{registrar.State}",
            ["containers"] = registrar.Count,
        };
        HealthStatus failed = context.Registration.FailureStatus;
        (HealthStatus status, string description) = registrar.State switch
        {
            ContainerRegistrarState.Starting => (failed, "The containers are not registered yet."),
            ContainerRegistrarState.Following when !registrar.HasSession => (failed, "The client has no session."),
            ContainerRegistrarState.Following when registrar.IsRefused =>
                (HealthStatus.Degraded, "The ensemble has refused a registration. The log has the reason."),
            ContainerRegistrarState.Following =>
                (HealthStatus.Healthy, $"{registrar.Count} containers are registered."),
            ContainerRegistrarState.EngineLost => (failed, "The container engine is lost."),
            ContainerRegistrarState.Replaced =>
                (failed, $"Another process registers the containers of '{registrar.Host}'."),
            _ => (failed, "The registration has ended."),
        };
        return Task.FromResult(new HealthCheckResult(status, description, exception: null, data));
    }
}
