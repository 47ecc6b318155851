using Coordination.Transports.InMemory;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination;

/// <summary>Connects a host's client to an ensemble inside this process.</summary>
public static class InMemoryBuilderExtensions
{
    /// <summary>
    /// Connects the client to an ensemble of this host, which starts and ends with the host. Clients with the same key
    /// share one ensemble. It is a keyed service of the type <see cref="InMemoryEnsemble"/>.
    /// </summary>
    public static CoordinationBuilder UseInMemory(this CoordinationBuilder builder) =>
        builder.UseInMemory(static _ => { });

    /// <summary>As <see cref="UseInMemory(CoordinationBuilder)"/>, with options of the ensemble's own.</summary>
    /// <param name="builder">The client's registration.</param>
    /// <param name="configure">Changes the ensemble's options.</param>
    public static CoordinationBuilder UseInMemory(
        this CoordinationBuilder builder, Action<InMemoryEnsembleOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(configure);
        string name = builder.OptionsName;
        OptionsBuilder<InMemoryEnsembleOptions> options =
            builder.Services.AddOptions<InMemoryEnsembleOptions>(name);
        options.Configure<IServiceProvider>((own, services) =>
        {
            own.LoggerFactory = services.GetService<ILoggerFactory>() ?? own.LoggerFactory;
            own.Name = name.Length > 0 ? name : own.Name;
            own.TimeProvider = services.GetService<TimeProvider>() ?? own.TimeProvider;
        });
        options.Configure(configure);

        builder.Services.TryAddKeyedSingleton(builder.Key, (services, _) =>
            InMemoryEnsemble.Start(services.GetRequiredService<IOptionsMonitor<InMemoryEnsembleOptions>>().Get(name)));
        builder.Services.AddSingleton(new OwnEnsemble(builder.Key));
        var service = new EnsembleService(builder.Key);
        builder.Services.AddSingleton(service);
        return builder.UseTransport(services => service.Get<InMemoryEnsemble>(services).Transport);
    }

    /// <summary>
    /// Connects the client to an ensemble that was started elsewhere. Several hosts may share it. The code that has
    /// started it disposes it.
    /// </summary>
    public static CoordinationBuilder UseInMemory(this CoordinationBuilder builder, InMemoryEnsemble ensemble)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(ensemble);
        return builder.UseTransport(_ => ensemble.Transport);
    }
}
