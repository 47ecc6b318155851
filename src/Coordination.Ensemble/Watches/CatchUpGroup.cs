using Coordination.Ensemble.Connections;

namespace Coordination.Ensemble.Watches;

/// <summary>
/// Returning clients that have missed much, and share one <see cref="ChangeReplay"/>. Each posted item reads a slice of
/// the change log, or answers the next client. Other clients are served between two items.
/// </summary>
internal sealed class CatchUpGroup(ServingState state, List<WatchCatchUp> members) : IThreadPoolWorkItem
{
    private ChangeReplay? _replay;
    private int _ended;

    void IThreadPoolWorkItem.Execute()
    {
        _replay ??= new ChangeReplay(state, [.. members.Select(static member => member.Missed)]);
        _replay.Match();
        CatchUpGroup? next;
        EnsembleConnection? woken;
        lock (state.Gate)
        {
            if (members[_ended] is { IsAwaited: true, Missed.NeedsLog: true } && !_replay.IsShort)
                _replay.Read(state.Options.ReplayedAtOnce);
            else
                members[_ended++].End(_replay);
            next = _ended < members.Count ? this : state.CatchUps.TakeNext();
            woken = state.TakeWoken();
        }

        state.Wake(woken);
        if (next is not null)
            state.Deliveries.Post(next);
    }
}
