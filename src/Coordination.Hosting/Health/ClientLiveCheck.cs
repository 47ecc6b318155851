using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Hosting;

internal sealed class ClientLiveCheck(ICoordinationClient client) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult((client as CoordinationClient)?.Outage switch
        {
            { IsByFailure: true } outage => HealthCheckResult.Unhealthy($"The client cannot recover: {outage.Reason}."),
            { AwaitsFailedReplica: true } outage =>
                HealthCheckResult.Unhealthy($"The host can never become ready: {outage.Reason}."),
            _ => ClientHealth.Live(client.State),
        });
}
