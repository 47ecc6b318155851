namespace Coordination.Internal;

/// <summary>Timestamps with a meaning of their own.</summary>
internal static class Timestamps
{
    /// <summary>
    /// The <see cref="ILease.ValidUntil"/> of a lease that has ended. Applications subtract the present time from it.
    /// With <see cref="long.MinValue"/> that would overflow, and show that 292 years are left.
    /// </summary>
    public const long LongAgo = long.MinValue / 2;
}
