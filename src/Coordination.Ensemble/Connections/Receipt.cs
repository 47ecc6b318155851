namespace Coordination.Ensemble.Connections;

/// <summary>The body of an <see cref="OutboundItem"/> that confirms a ping: see <see cref="WaitingPings"/>.</summary>
internal sealed class Receipt
{
    public static Receipt Instance { get; } = new();
}
