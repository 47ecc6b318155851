using Coordination;
using Coordination.Hosting;
using Coordination.Recipes.Internal;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Health checks for the coordination clients of a host.</summary>
public static class CoordinationHealthCheckExtensions
{
    /// <summary>Adds two health checks for a client. They send nothing to the ensemble.</summary>
    /// <param name="checks">The health checks of the host.</param>
    /// <param name="key">The key of the client, which is appended to both names. Default: null, the client without a
    /// key.</param>
    /// <remarks>
    /// <para><c>coordination-live</c> has the tag <c>live</c>. It fails if the client has stopped for good.</para>
    /// <para><c>coordination-ready</c> has the tag <c>ready</c>. It succeeds while the client is connected and has a
    /// valid session. If this process has a replica, a check must also have found it caught up once since its start.
    /// That needs a majority, also for a replica that serves reads without one.</para>
    /// </remarks>
    /// <example><code>
    /// builder.Services.AddHealthChecks().AddCoordination();
    /// </code></example>
    public static IHealthChecksBuilder AddCoordination(this IHealthChecksBuilder checks, object? key = null)
    {
        ArgumentNullException.ThrowIfNull(checks);
        return checks
            .Add(Check($"coordination-live{Suffix(key)}", "live", key, client => new ClientLiveCheck(client)))
            .Add(Check($"coordination-ready{Suffix(key)}", "ready", key, client => new ClientReadyCheck(client)));
    }

    /// <summary>
    /// Adds one health check for a client, with a name, a failure status and tags of your own. It sends nothing to the
    /// ensemble.
    /// </summary>
    /// <param name="checks">The health checks of the host.</param>
    /// <param name="name">The name of the check. Default: null, for <c>coordination</c> with the key appended.</param>
    /// <param name="failureStatus">The status of a failure. Default: null, for
    /// <see cref="HealthStatus.Unhealthy"/>.</param>
    /// <param name="tags">The tags by which probes select the check. Default: none.</param>
    /// <param name="key">The key of the client. Default: null, the client without a key.</param>
    /// <remarks>
    /// It succeeds while the client is connected and has a valid session. It is degraded while the server has no
    /// quorum. It waits for a replica of this process as <see cref="AddCoordination"/> describes.
    /// </remarks>
    /// <example><code>
    /// builder.Services.AddHealthChecks().AddCoordinationCheck("zookeeper", HealthStatus.Degraded, ["infrastructure"]);
    /// </code></example>
    public static IHealthChecksBuilder AddCoordinationCheck(
        this IHealthChecksBuilder checks, string? name = null, HealthStatus? failureStatus = null,
        IEnumerable<string>? tags = null, object? key = null)
    {
        ArgumentNullException.ThrowIfNull(checks);
        name ??= $"coordination{Suffix(key)}";
        return checks.Add(new HealthCheckRegistration(
            name,
            services => new ClientReadyCheck(RequiredClient.Of(services, key, $"The health check '{name}'")),
            failureStatus,
            tags));
    }

    private static string Suffix(object? key) => key is null ? "" : $"-{key}";

    private static HealthCheckRegistration Check(
        string name, string tag, object? key, Func<ICoordinationClient, IHealthCheck> make) =>
        new(name, services => make(RequiredClient.Of(services, key, $"The health check '{name}'")), null, [tag]);
}
