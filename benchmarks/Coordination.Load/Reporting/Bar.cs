namespace Coordination.Load.Reporting;

/// <summary>A required ratio between our figure and another's.</summary>
/// <param name="Figure">The name of the figure.</param>
/// <param name="Ratio">Our figure divided by the other.</param>
/// <param name="IsMost">Whether the ratio is the greatest allowed one; otherwise it is the least.</param>
internal sealed record Bar(string Figure, double Ratio, bool IsMost = false)
{
    /// <summary>The name of the other contestant; null for each.</summary>
    public string? With { get; init; }

    /// <summary>Whether our figure itself is compared with the bar, without the others.</summary>
    public bool IsAbsolute { get; init; }

    /// <summary>Whether an absolute bar is for our worst round, and not for the median.</summary>
    public bool IsForEveryRound { get; init; }

    public bool IsMetBy(double ratio) => IsMost ? ratio <= Ratio : ratio >= Ratio;
}
