using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Recipes.Diagnostics;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Coordination.Configuration.Provider;

/// <summary>
/// Passes the keys of a subscription to the application's configuration, and notifies it once of each new version.
/// </summary>
internal sealed partial class CoordinationConfigurationProvider : ConfigurationProvider, IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly ConfigSubscription<IDictionary<string, string?>> _subscription;
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _showing = new();
    private readonly ILogger _logger;

    public CoordinationConfigurationProvider(
        ConfigSubscription<IDictionary<string, string?>> subscription, ILogger logger)
    {
        _subscription = subscription;
        _logger = logger;
        Show();
        Following = FollowAsync();
    }

    /// <summary>Ends with the subscription, or when the provider is disposed.</summary>
    internal Task Following { get; }

    /// <summary>Sets the keys of the current version.</summary>
    public override void Load() => Show();

    /// <summary>Stops following the subscription. The loaded keys stay.</summary>
    public void Dispose() => _stop.Cancel();

    public override string ToString() => $"Coordination {string.Join(", ", _subscription.Paths)}";

    // Returns whether any key has changed.
    private bool Show()
    {
        // Without the lock, a load could put its copy of an older version over the newest one.
        lock (_showing)
        {
            if (_subscription.State.Current is not { } current)
                return false;
            bool isChanged = Data.Count != current.Value.Count || current.Value.Any(
                pair => !Data.TryGetValue(pair.Key, out string? before) || before != pair.Value);

            // A copy, because an application can set keys of its configuration, and others use the subscription's
            // value too.
            Data = new Dictionary<string, string?>(current.Value, StringComparer.OrdinalIgnoreCase);
            return isChanged;
        }
    }

    private async Task FollowAsync()
    {
        try
        {
            await foreach (ConfigState<IDictionary<string, string?>> _ in _subscription.WatchAsync(_stop.Token)
                .ConfigureAwait(false))
            {
                if (Show())
                    Tell();
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The provider was disposed.
        }
    }

    // The listeners read the keys during this call, and must see the keys of one version. So the next version waits.
    private void Tell()
    {
        using ITimer slow = _subscription.TimeProvider.CreateTimer(
            _ => Log.ListenerSlow(_logger, this, Patience.TotalSeconds), null, Patience, Timeout.InfiniteTimeSpan);
        try
        {
            OnReload();
        }
        catch (Exception failure)
        {
            // The listeners belong to the application, and the next version must reach them in any case. Many of them
            // bind options, and then the reason names the setting with the wrong type.
            IReadOnlyList<Exception> reasons =
                failure is AggregateException several ? several.Flatten().InnerExceptions : [failure];
            Log.ListenerFailed(
                _logger, this, string.Join(" ", reasons.Select(LoggedReason.Of)),
                reasons.All(IsOfDocument) ? null : failure);
        }
    }

    // Whether a value in the document is wrong. The message says so, and no stack trace is needed.
    private bool IsOfDocument(Exception reason) => reason is OptionsValidationException
        || (reason is InvalidOperationException && Data.Keys.Any(
            key => reason.Message.Contains($"'{key}'", StringComparison.OrdinalIgnoreCase)));
}
