using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Hosting;

internal sealed class ClientReadyCheck(ICoordinationClient client) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        ConnectionState state = client.State;
        bool isConnected = state is ConnectionState.Connected or ConnectionState.ConnectedReadOnly;
        HealthCheckResult ready = ClientHealth.Ready(state, isConnected && client.Session.IsValid);

        // Other members may serve the client. But a rolling update stops one of them as soon as this host is ready.
        var outage = (client as CoordinationClient)?.Outage;
        outage?.NoteReadiness();
        if (outage is { AwaitsReplica: true } && ready.Status != HealthStatus.Unhealthy)
            ready = HealthCheckResult.Unhealthy("The replica of this process has not caught up. Its log says why.");
        return Task.FromResult(ready.Status == HealthStatus.Unhealthy && context.Registration is { } registration
            ? new HealthCheckResult(registration.FailureStatus, ready.Description) : ready);
    }
}
