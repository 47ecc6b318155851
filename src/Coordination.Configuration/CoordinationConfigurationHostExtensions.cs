using Coordination;
using Coordination.Configuration;
using Coordination.Configuration.Diagnostics;
using Coordination.Configuration.Hosts;
using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Microsoft.Extensions.Hosting;

/// <summary>Adds configurations in znodes to a host, before the host is built.</summary>
public static class CoordinationConfigurationHostExtensions
{
    /// <summary>
    /// Loads a configuration from a znode and adds it to the host as a source, which overrides the existing ones. The
    /// source follows every later change of the znode.
    /// </summary>
    /// <param name="builder">The host.</param>
    /// <param name="path">The znode of the document, or the root of the subtree with
    /// <see cref="ConfigFormat.Keys"/>.</param>
    /// <param name="configure">Sets the options.</param>
    /// <param name="cancellationToken">Cancels the loading.</param>
    /// <exception cref="InvalidOperationException">The host has no client. Call <c>AddCoordination</c>
    /// first.</exception>
    /// <exception cref="TimeoutException">The ensemble did not answer in time, and there is no usable last-good
    /// file.</exception>
    /// <exception cref="ConfigMissingException">The document does not exist, and there is no usable last-good
    /// file.</exception>
    /// <exception cref="FormatException">The document is invalid, and there is no usable last-good file.</exception>
    /// <exception cref="RequestRejectedException">The client has no permission to read the document, and there is no
    /// usable last-good file.</exception>
    /// <remarks>
    /// <para>Call it after <c>AddCoordination</c>. It creates and connects the client of the host, and the host's
    /// services get the same client. A health check of the host reports whether the newest version is in use.</para>
    /// <para>Logging that was registered earlier, by type or by factory, is created twice: for the client, and for the
    /// host. Add logging that must exist once, such as a file writer, after this call or as an instance.</para>
    /// </remarks>
    /// <example>
    /// System A has a document of its own above the common one:
    /// <code>
    /// await builder.AddCoordinationConfigurationAsync(folder / "common.yml", options =>
    /// {
    ///     if (name == "A")
    ///         options.Overlays.Add(folder / "ASystem.yml");
    /// });
    /// builder.Services.Configure&lt;Database&gt;(builder.Configuration.GetSection("database"));
    /// </code>
    /// </example>
    public static async ValueTask<TBuilder> AddCoordinationConfigurationAsync<TBuilder>(
        this TBuilder builder,
        ZPath path,
        Action<CoordinationConfigurationOptions>? configure = null,
        CancellationToken cancellationToken = default)
        where TBuilder : IHostApplicationBuilder
    {
        ArgumentNullException.ThrowIfNull(builder);
        var options = new CoordinationConfigurationOptions();
        configure?.Invoke(options);

        ICoordinationClient client =
            await EarlyClient.OfAsync(builder.Services, options.ClientKey).ConfigureAwait(false);
        var early = new LateLogger();
        ConfigSubscription<IDictionary<string, string?>> subscription = await CoordinationConfigurationExtensions
            .AddAsync(builder.Configuration, path, client, options, early, cancellationToken).ConfigureAwait(false);
        var hosted = new HostedConfiguration(
            subscription, options.LastGoodFile, subscription.State.Current is { IsFromFile: true });
        builder.Services.AddSingleton(hosted);
        ConfigurationCheck.AddTo(builder.Services);
        if (hosted.HasStartedFromFile)
            builder.Services.AddSingleton(new OfflineStart(options.ClientKey));
        builder.Services.AddSingleton<IHostedService>(provider =>
        {
            var log = new LoopLogger(provider.GetRequiredService<ILogger<ConfigurationReporter>>());
            early.WriteTo(log);
            return new ConfigurationReporter(hosted, log);
        });
        return builder;
    }
}
