using Coordination.Transports.Raft.Replicas;
using Coordination.Work;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// The loop that reads from one peer. Its thread also runs the actors that the messages wake, if they are quick: a
/// single write then needs three threads to be woken instead of eight. If such an actor blocks all the same, another
/// thread continues to read, so that the replica still hears heartbeats.
/// </summary>
/// <param name="reader">Reads the messages.</param>
/// <param name="hand">Gets each message.</param>
/// <param name="end">Called once with the exception that has ended the connection.</param>
/// <param name="scheduler">Runs the loop on another thread.</param>
internal sealed class PeerInput(
    PeerReader reader, Action<PeerMessage> hand, Action<Exception> end, IWorkScheduler scheduler) : IThreadPoolWorkItem
{
    // Odd while the reading thread runs actors. The thread that makes it even again reads next.
    private long _turn;
    private long _turnSeen;

    public void Execute()
    {
        using SharedThread.Marking shared = SharedThread.MarkForNow();
        try
        {
            while (TryTakeTurn())
            {
                // Until the connection ends, or another thread reads.
            }
        }
        catch (Exception error)
        {
            end(error); // The top of the loop of one connection.
        }
    }

    /// <summary>
    /// Lets another thread read if the present one has been running actors since the last call. Call it at intervals.
    /// </summary>
    public void Watch()
    {
        long turn = Volatile.Read(ref _turn);
        if (long.IsOddInteger(turn) && turn == _turnSeen && TryEnd(turn))
            scheduler.PostApart(this);
        _turnSeen = turn;
    }

    private bool TryTakeTurn()
    {
        PeerMessage first = reader.Read();
        ActorThread.TryGather();
        try
        {
            hand(first);
            while (reader.HasMessage)
                hand(reader.Read());
        }
        catch
        {
            ActorThread.EndGathering();
            throw;
        }

        long turn = Interlocked.Increment(ref _turn);
        ActorThread.RunGathered();
        return TryEnd(turn);
    }

    private bool TryEnd(long turn) => Interlocked.CompareExchange(ref _turn, turn + 1, turn) == turn;
}
