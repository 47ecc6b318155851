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
        bool isMatched = TryMatch();
        CatchUpGroup? next;
        EnsembleConnection? woken;
        lock (state.Gate)
        {
            if (!isMatched || !TryContinue(_replay!)) // Not null: it has matched.
            {
                while (_ended < members.Count)
                    members[_ended++].OnFullHeap();
            }

            next = _ended < members.Count ? this : state.CatchUps.TakeNext();
            woken = state.TakeWoken();
        }

        state.Wake(woken);
        if (next is not null)
            state.Deliveries.Post(next);
    }

    // Both steps collect up to a million events, and return false if the heap is full.
    private bool TryMatch()
    {
        try
        {
            _replay ??= new ChangeReplay(state, [.. members.Select(static member => member.Missed)]);
            _replay.Match();
            return true;
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
    }

    private bool TryContinue(ChangeReplay replay)
    {
        try
        {
            if (members[_ended] is { IsAwaited: true, Missed.NeedsLog: true } && !replay.IsShort)
            {
                replay.Read(state.Options.ReplayedAtOnce);
                return true;
            }

            members[_ended].End(replay);
            _ended++;
            return true;
        }
        catch (OutOfMemoryException)
        {
            return false;
        }
    }
}
