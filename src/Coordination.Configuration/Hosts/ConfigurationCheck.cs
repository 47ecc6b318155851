using Coordination.Recipes.ConfigSubscriptions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace Coordination.Configuration.Hosts;

/// <summary>
/// Reports a host as degraded while it does not use the newest configuration. The host continues to work.
/// </summary>
internal sealed class ConfigurationCheck(IEnumerable<HostedConfiguration> configurations) : IHealthCheck
{
    public const string Name = "coordination-configuration";

    /// <summary>
    /// Adds the check once for all configurations of the host. It has no effect if the host has no health checks.
    /// </summary>
    public static void AddTo(IServiceCollection services)
    {
        if (services.Any(static one => one.ServiceType == typeof(ConfigurationCheck)))
            return;
        services.AddSingleton<ConfigurationCheck>();
        services.Configure<HealthCheckServiceOptions>(static options => options.Registrations.Add(
            new HealthCheckRegistration(
                Name, static provider => provider.GetRequiredService<ConfigurationCheck>(), null, ["ready"])));
    }

    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        foreach (HostedConfiguration configuration in configurations)
        {
            ConfigState<IDictionary<string, string?>> state = configuration.Subscription.State;
            ZPath path = configuration.Subscription.Paths[0];
            if (state.Failure is { } failure)
            {
                return Task.FromResult(HealthCheckResult.Degraded(
                    $"The newest configuration at '{path}' is not in use: {failure.Message}", failure));
            }

            if (state.Current is { IsFromFile: true })
            {
                return Task.FromResult(HealthCheckResult.Degraded(
                    $"The configuration at '{path}' was read from the file '{configuration.LastGoodFile}'."));
            }

            if (configuration.Subscription.HasLostEnsemble)
            {
                return Task.FromResult(HealthCheckResult.Degraded(
                    $"The configuration at '{path}' is no longer followed: the ensemble in this process has ended."));
            }
        }

        return Task.FromResult(HealthCheckResult.Healthy("The newest configuration is in use."));
    }
}
