namespace Coordination.Crush;

/// <summary>The changes that an <see cref="UpmapBalancer"/> proposes for a pool.</summary>
/// <param name="UpmapItems">
/// Exchanges per placement group. They replace all present exchanges of the pool: remove those of unlisted groups.
/// </param>
/// <param name="ReplicasMoved">The number of replicas that the plan copies.</param>
/// <param name="DeviationBefore">
/// The greatest distance of a device from its target at present, in placement groups.
/// </param>
/// <param name="DeviationAfter">The greatest distance after the plan, in placement groups.</param>
/// <param name="Unreachable">
/// Devices that stay more than one group from their target. The failure domains allow no moves that bring them nearer.
/// </param>
public sealed record BalancePlan(
    IReadOnlyDictionary<PlacementGroupId, IReadOnlyList<(int From, int To)>> UpmapItems,
    int ReplicasMoved,
    double DeviationBefore,
    double DeviationAfter,
    IReadOnlyList<int> Unreachable);
