using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>The settings of all comparisons.</summary>
internal sealed record ComparisonContext(Report Report, ServerOptions Servers)
{
    /// <summary>The number of turns of each contestant: A B A B …</summary>
    public required int Rounds { get; init; }

    /// <summary>The measured time of each turn.</summary>
    public required TimeSpan Measured { get; init; }

    /// <summary>The warm-up before each measured time.</summary>
    public required TimeSpan WarmUp { get; init; }

    /// <summary>The warm-up before the first turn of each contestant: see <see cref="Warming"/>.</summary>
    public required TimeSpan FirstWarmUp { get; init; }
}
