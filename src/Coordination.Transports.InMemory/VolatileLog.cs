using Coordination.Ensemble;
using Coordination.Tree.Commands;

namespace Coordination.Transports.InMemory;

/// <summary>A log that stores nothing. It commits each command at once, so only the tree shows its effect.</summary>
/// <param name="timeProvider">The clock for the times of commands.</param>
/// <param name="begin">The zxid before that of the first command.</param>
internal sealed class VolatileLog(TimeProvider timeProvider, Zxid begin = default) : IForgetfulLog
{
    private long _zxid = begin.Value;
    private long _timeMs;

    public CommandClock Clock { get; } = new(timeProvider);

    public bool OrdersAtOnce => true;

    public bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs)
    {
        // A wall clock may be set back, but the time of commands must not go back.
        _timeMs = Math.Max(_timeMs, Clock.NowMs);
        timeMs = _timeMs;
        zxid = new Zxid(++_zxid);
        return true;
    }

    public bool TrySync(object origin) => true;
}
