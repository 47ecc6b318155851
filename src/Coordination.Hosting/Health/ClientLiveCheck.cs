using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Hosting;

internal sealed class ClientLiveCheck(ICoordinationClient client) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(client is CoordinationClient { Outage: { IsByFailure: true } outage }
            ? HealthCheckResult.Unhealthy($"The client cannot recover: {outage.Reason}.")
            : ClientHealth.Live(client.State));
}
