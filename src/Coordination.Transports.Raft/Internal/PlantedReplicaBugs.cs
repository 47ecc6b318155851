namespace Coordination.Transports.Raft.Internal;

/// <summary>
/// Mistakes that the audit of a simulated cluster must find, because clients take them for lost connections. They are
/// switched on as <see cref="Coordination.Internal.PlantedBugs"/> are.
/// </summary>
internal static class PlantedReplicaBugs
{
    /// <summary>An overtaken write keeps its number, so a leader may take it for a repeated one.</summary>
    public const string KeepsOvertakenNumber = "replicas: an overtaken write keeps its number";
}
