using Coordination.Transports.Raft;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination;

/// <summary>Connects a host's client to a durable ensemble inside this process.</summary>
public static class RaftBuilderExtensions
{
    /// <summary>
    /// Starts a replica with the host, connects the client to it, and stops it when the host is disposed. The data
    /// stays in the replica's directory. Clients with the same key share one replica, which the host's services have as
    /// a keyed <see cref="RaftReplica"/>.
    /// </summary>
    /// <param name="builder">The client's registration.</param>
    /// <param name="configure">Sets the replica's options; at least <see cref="RaftReplicaOptions.Directory"/>.</param>
    /// <example><code>
    /// HostApplicationBuilder builder = Host.CreateApplicationBuilder();
    /// builder.AddCoordination(c => c.UseRaft(o => o.Directory = directory));
    /// </code></example>
    public static CoordinationBuilder UseRaft(this CoordinationBuilder builder, Action<RaftReplicaOptions> configure)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(configure);
        string name = builder.OptionsName;
        OptionsBuilder<RaftReplicaOptions> options = builder.Services.AddOptions<RaftReplicaOptions>(name);
        options.Configure<IServiceProvider>((own, services) =>
        {
            own.LoggerFactory = services.GetService<ILoggerFactory>() ?? own.LoggerFactory;
            own.Name = name.Length > 0 ? name : own.Name;

            // The default clock also counts the time that the machine sleeps, which the system clock does not.
            if (services.GetService<TimeProvider>() is { } clock && clock != TimeProvider.System)
                own.TimeProvider = clock;
        });
        options.Configure(configure);

        builder.Services.TryAddKeyedSingleton(builder.Key, (services, _) =>
            RaftReplica.Start(services.GetRequiredService<IOptionsMonitor<RaftReplicaOptions>>().Get(name)));
        var service = new EnsembleService(builder.Key);
        builder.Services.AddSingleton(service);
        return builder.UseTransport(services => service.Get<RaftReplica>(services).Transport);
    }

    /// <summary>
    /// Connects the client to a running replica. The caller disposes the replica; several hosts may share it.
    /// </summary>
    public static CoordinationBuilder UseRaft(this CoordinationBuilder builder, RaftReplica replica)
    {
        ArgumentNullException.ThrowIfNull(builder);
        ArgumentNullException.ThrowIfNull(replica);
        return builder.UseTransport(_ => replica.Transport);
    }
}
