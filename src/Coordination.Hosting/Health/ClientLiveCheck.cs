using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Hosting;

internal sealed class ClientLiveCheck(ICoordinationClient client) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var outage = (client as CoordinationClient)?.Outage;
        outage?.NoteReadiness();
        return Task.FromResult(outage switch
        {
            { IsByFailure: true } => HealthCheckResult.Unhealthy($"The client cannot recover: {outage.Reason}."),
            { AwaitsFailedReplica: true } =>
                HealthCheckResult.Unhealthy($"The host can never become ready: {outage.Reason}."),
            _ => ClientHealth.Live(client.State),
        });
    }
}
