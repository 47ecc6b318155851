namespace Coordination.Transports.Raft.Internal;

/// <summary>
/// Mistakes in the snapshots of a large tree that tests of a crashing replica must find. They are switched on as
/// <see cref="Coordination.Internal.PlantedBugs"/> are.
/// </summary>
internal static class PlantedBaseBugs
{
    /// <summary>Both kept snapshots need the same file.</summary>
    public const string SharesCopy = "bases: snapshots use the same copy";

    /// <summary>A copy from an earlier process is used without a check of its tree.</summary>
    public const string TrustsOldCopy = "bases: an old copy is not checked";

    /// <summary>Each snapshot links to the other copy, even if that was never written.</summary>
    public const string AssumesCopy = "bases: the second copy is not written";

    /// <summary>A base is deleted although the older of the kept snapshots needs it.</summary>
    public const string KeepsOneBase = "bases: only the newest snapshot keeps its base";
}
