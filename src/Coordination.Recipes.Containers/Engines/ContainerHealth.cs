namespace Coordination.Recipes.Containers.Engines;

/// <summary>What the health check of a container says.</summary>
public enum ContainerHealth
{
    /// <summary>The container has no health check.</summary>
    None,

    /// <summary>The container has just started or was paused, and no check has succeeded since.</summary>
    Starting,

    /// <summary>The last check succeeded.</summary>
    Healthy,

    /// <summary>Several checks in a row have failed.</summary>
    Unhealthy,
}
