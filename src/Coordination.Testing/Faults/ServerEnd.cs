using Coordination.Ensemble;
using Coordination.Transports;

namespace Coordination.Testing;

/// <summary>The server end of a connection with faults.</summary>
/// <param name="Transport">The transport to the server.</param>
/// <param name="TimeProvider">The server's clock.</param>
/// <param name="Process">The server's process; null outside of a simulation.</param>
internal sealed record ServerEnd(ITransport Transport, TimeProvider TimeProvider, SimulatedProcess? Process = null)
{
    /// <summary>Returns the server's ensemble, for a <see cref="PlainConnection"/>; null if it is unknown.</summary>
    public Func<CoordinationEnsemble>? Ensemble { get; init; }

    public bool IsPaused => Process is { IsPaused: true };

    public bool IsGone => Process is { IsCrashed: true };
}
