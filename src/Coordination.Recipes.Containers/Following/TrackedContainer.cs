using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Containers.Registration;

namespace Coordination.Recipes.Containers.Following;

/// <summary>What is known of a container that runs.</summary>
internal sealed record TrackedContainer
{
    /// <summary>The registration; null if the container is not to be registered.</summary>
    public ContainerInstance? Instance { get; init; }

    /// <summary>The number of the signal that asks the container to stop.</summary>
    public int StopSignal { get; init; } = StopSignals.Term;

    /// <summary>Whether the engine has restarted the container by itself, and nobody else since.</summary>
    public bool WasRestarted { get; init; }

    /// <summary>
    /// Ports and networks as the engine has told them, to compare them with a list; null if the container is known from
    /// the tree only.
    /// </summary>
    public string? Places { get; init; }

    /// <inheritdoc cref="InstanceMaker.FindLabelFault" />
    public string? LabelFault { get; init; }

    /// <summary>Returns what an inspection has shown; null if the container does not run.</summary>
    /// <param name="details">The answer of the engine; null if the container does not exist.</param>
    /// <param name="before">What was known before the inspection.</param>
    /// <param name="maker">Makes the registration.</param>
    public static TrackedContainer? Of(ContainerDetails? details, TrackedContainer? before, InstanceMaker maker)
    {
        if (details is null || InstanceMaker.StateOf(details.Status) is null)
            return null;
        ContainerInstance? instance = maker.Make(details);
        if (instance is not null && before?.Instance is { } old)
        {
            instance = instance with
            {
                // The service of an image without a name is the name of the container. If that changes, the
                // registration must not move, as the old one would stay.
                Service = old.Service,

                // No inspection shows that a container was asked to stop. Only a restart takes that back.
                IsDraining = old.IsDraining && old.StartedAt == details.StartedAt,
            };
        }

        return new TrackedContainer
        {
            Instance = instance,
            StopSignal = StopSignals.NumberOf(details.StopSignal),
            LabelFault = InstanceMaker.FindLabelFault(details),
            WasRestarted = details.WasRestarted,
            Places = PlacesOf(details.Ports, details.Networks),
        };
    }

    public static string PlacesOf(IEnumerable<ContainerPort> ports, IEnumerable<ContainerNetwork> networks) =>
        string.Join(' ', ports
            .Select(static port => $"{port.HostIp}:{port.HostPort}->{port.Port}/{port.Protocol}")
            .Concat(networks.Select(static network => $"{network.Name}={network.Address}")));
}
