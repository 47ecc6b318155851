using Coordination.Recipes.ConfigSubscriptions;

namespace Coordination.Configuration.Hosts;

/// <summary>A configuration that a host follows.</summary>
/// <param name="Subscription">The subscription, which has the state of the configuration.</param>
/// <param name="LastGoodFile">The file that keeps the last good version; null for none.</param>
/// <param name="HasStartedFromFile">Whether the first version came from that file.</param>
internal sealed record HostedConfiguration(
    ConfigSubscription<IDictionary<string, string?>> Subscription, string? LastGoodFile, bool HasStartedFromFile);
