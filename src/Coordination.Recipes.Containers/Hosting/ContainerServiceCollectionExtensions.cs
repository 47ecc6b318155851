using Coordination;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Hosting;
using Coordination.Recipes.Containers.Registration;
using Coordination.Recipes.Containers.Running;
using Coordination.Recipes.Internal;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Microsoft.Extensions.DependencyInjection;

/// <summary>Adds the registration of containers to a host, and lets the host run what the tree asks for.</summary>
public static class ContainerServiceCollectionExtensions
{
    /// <summary>
    /// Registers the running containers of a Docker engine while the .NET host runs. The services then have a
    /// <see cref="ContainerRegistrar"/> after the start, and an <see cref="IContainerEngine"/>.
    /// </summary>
    /// <param name="services">The services of the host. An <see cref="IContainerEngine"/> among them takes the place of
    /// the Docker engine.</param>
    /// <param name="configure">Changes the options; null for the defaults.</param>
    /// <param name="clientKey">The key of the client; null for the host's only one.</param>
    /// <exception cref="InvalidOperationException">The host registers containers already.</exception>
    /// <example><code>
    /// builder.Services.AddContainerRegistration(options => options.Host = "host-1");
    /// </code></example>
    public static IServiceCollection AddContainerRegistration(
        this IServiceCollection services, Action<ContainerRegistrationOptions>? configure = null,
        object? clientKey = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        if (services.Any(one => one.ServiceType == typeof(ContainerService<ContainerRegistrar>)))
            throw new InvalidOperationException("The host registers containers already.");

        services.AddOptions<ContainerRegistrationOptions>().ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor
            .Singleton<IValidateOptions<ContainerRegistrationOptions>, ContainerRegistrationOptionsValidator>());
        if (configure is not null)
            services.Configure(configure);
        return AddService<ContainerRegistrar>(services, "registrar", clientKey, static (provider, client) =>
        {
            ContainerRegistrationOptions options =
                provider.GetRequiredService<IOptions<ContainerRegistrationOptions>>().Value;
            options.LoggerFactory ??= provider.GetService<ILoggerFactory>();
            return ContainerRegistrar.Start(client, provider.GetRequiredService<IContainerEngine>(), options);
        });
    }

    /// <summary>
    /// Runs the containers that the tree asks of this host, while the .NET host runs: see <see cref="ContainerRuns"/>.
    /// The services then have a <see cref="ContainerRunner"/> after the start, and an <see cref="IContainerEngine"/>.
    /// </summary>
    /// <param name="services">The services of the host. If there is no <see cref="IContainerEngine"/> among them, the
    /// engine is that of <see cref="AddContainerRegistration"/>: the Docker engine of this machine, unless
    /// <see cref="ContainerRegistrationOptions.Engine"/> names another one.</param>
    /// <param name="configure">Changes the options; null for the defaults.</param>
    /// <param name="clientKey">The key of the client; null for the host's only one.</param>
    /// <exception cref="InvalidOperationException">The host has a runner already.</exception>
    /// <example><code>
    /// builder.Services.AddContainerRunner(options => options.Host = "host-1");
    /// </code></example>
    public static IServiceCollection AddContainerRunner(
        this IServiceCollection services, Action<ContainerRunnerOptions>? configure = null, object? clientKey = null)
    {
        ArgumentNullException.ThrowIfNull(services);
        if (services.Any(one => one.ServiceType == typeof(ContainerService<ContainerRunner>)))
            throw new InvalidOperationException("The host has a runner of containers already.");

        services.AddOptions<ContainerRunnerOptions>().ValidateOnStart();
        services.TryAddEnumerable(ServiceDescriptor
            .Singleton<IValidateOptions<ContainerRunnerOptions>, ContainerRunnerOptionsValidator>());
        if (configure is not null)
            services.Configure(configure);
        return AddService<ContainerRunner>(services, "runner", clientKey, static (provider, client) =>
        {
            ContainerRunnerOptions options = provider.GetRequiredService<IOptions<ContainerRunnerOptions>>().Value;
            options.LoggerFactory ??= provider.GetService<ILoggerFactory>();
            return ContainerRunner.Start(client, provider.GetRequiredService<IContainerEngine>(), options);
        });
    }

    /// <summary>
    /// Adds the health check <c>containers</c>. It succeeds while the engine is followed and its containers are
    /// registered.
    /// </summary>
    /// <param name="checks">The health checks of the host.</param>
    /// <param name="failureStatus">The status of a failure. Default: null, for
    /// <see cref="HealthStatus.Unhealthy"/>.</param>
    /// <param name="tags">The tags by which probes select the check. Default: none.</param>
    /// <example><code>
    /// builder.Services.AddHealthChecks().AddContainers();
    /// </code></example>
    public static IHealthChecksBuilder AddContainers(
        this IHealthChecksBuilder checks, HealthStatus? failureStatus = null, IEnumerable<string>? tags = null)
    {
        ArgumentNullException.ThrowIfNull(checks);
        return checks.Add(new HealthCheckRegistration(
            ContainerRegistrationHealth.Name,
            static provider => new ContainerRegistrationHealth(
                provider.GetRequiredService<ContainerService<ContainerRegistrar>>()),
            failureStatus,
            tags));
    }

    /// <summary>
    /// Adds the health check <c>container-runner</c>. It succeeds while the runner has its engine and a session.
    /// </summary>
    /// <param name="checks">The health checks of the host.</param>
    /// <param name="failureStatus">The status of a failure. Default: null, for
    /// <see cref="HealthStatus.Unhealthy"/>.</param>
    /// <param name="tags">The tags by which probes select the check. Default: none.</param>
    public static IHealthChecksBuilder AddContainerRunnerCheck(
        this IHealthChecksBuilder checks, HealthStatus? failureStatus = null, IEnumerable<string>? tags = null)
    {
        ArgumentNullException.ThrowIfNull(checks);
        return checks.Add(new HealthCheckRegistration(
            ContainerRunnerHealth.Name,
            static provider => new ContainerRunnerHealth(
                provider.GetRequiredService<ContainerService<ContainerRunner>>()),
            failureStatus,
            tags));
    }

    private static IServiceCollection AddService<TWork>(
        IServiceCollection services, string name, object? clientKey,
        Func<IServiceProvider, ICoordinationClient, TWork> start)
        where TWork : class, IAsyncDisposable
    {
        // A host has one engine, whatever uses it.
        services.TryAddSingleton<IContainerEngine>(static provider =>
            new DockerEngine(provider.GetRequiredService<IOptions<ContainerRegistrationOptions>>().Value.Engine));
        services.AddSingleton(provider => new ContainerService<TWork>(
            name, () => RequiredClient.Of(provider, clientKey, $"The {name} of containers"),
            client => start(provider, client)));
        services.AddSingleton<IHostedService>(
            static provider => provider.GetRequiredService<ContainerService<TWork>>());
        return services.AddSingleton(static provider => provider.GetRequiredService<ContainerService<TWork>>().Work);
    }
}
