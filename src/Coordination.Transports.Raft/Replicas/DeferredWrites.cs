using Coordination.Ensemble;
using Coordination.Ensemble.Connections;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Keeps writes out of <see cref="OwnCommands"/> while that has enough. Its order is final, and a burst of large writes
/// may need longer than a session's time-out. Here the connections take turns. Handshakes, the ensemble's own commands
/// and small writes of other connections do not wait. Only the core's thread uses this class.
/// </summary>
internal sealed class DeferredWrites(CommandWindow window)
{
    private readonly Dictionary<EnsembleConnection, Queue<Proposed>> _writes = [];
    private readonly Queue<EnsembleConnection> _turns = new();
    private long _takenInTurn; // In bytes, or a client with small writes would get one for each large one of another.
    private long _overtaken; // The bytes of small writes since there last was room.

    public CommandWindow Window => window;

    /// <summary>Keeps a command, unless it may go on at once.</summary>
    /// <param name="command">The command.</param>
    /// <param name="uncommitted">The bytes of the uncommitted commands that have gone on.</param>
    public bool TryDefer(in Proposed command, long uncommitted)
    {
        if ((_turns.Count == 0 && uncommitted < window.Bytes)
            || command.Origin is not LoggedWrite { Connection: var writer, Bytes: var bytes })
            return false;
        if (!_writes.TryGetValue(writer, out Queue<Proposed>? writes))
        {
            // Small writes have a limit too, or a flood of them would keep the others waiting for ever.
            if (bytes <= EnsembleLimits.SmallWriteBytes && _overtaken < window.OvertakingBytes)
            {
                _overtaken += command.Payload.Length;
                return false;
            }

            _writes.Add(writer, writes = new());
            _turns.Enqueue(writer);
        }

        writes.Enqueue(command);
        return true;
    }

    /// <summary>Takes the oldest write of the connection that has the turn, if there is room for it.</summary>
    public bool TryTake(long uncommitted, out Proposed write)
    {
        write = default;
        if (uncommitted >= window.Bytes)
            return false;
        _overtaken = 0;
        if (!_turns.TryPeek(out EnsembleConnection? writer))
            return false;
        Queue<Proposed> writes = _writes[writer];
        write = writes.Dequeue();
        _takenInTurn += write.Payload.Length;
        if (writes.Count == 0 || _takenInTurn >= window.TurnBytes)
        {
            _takenInTurn = 0;
            EndTurn(_turns.Dequeue());
        }

        return true;
    }

    /// <summary>Removes the writes of closed connections: see <see cref="Proposed.TryAbandon"/>.</summary>
    public void RemoveAbandoned(Action<Proposed> removed)
    {
        for (int left = _turns.Count; left > 0; left--)
        {
            EnsembleConnection writer = _turns.Dequeue();
            Queue<Proposed> writes = _writes[writer];
            while (writes.Count > 0 && writes.Peek().TryAbandon())
                removed(writes.Dequeue());
            EndTurn(writer);
        }
    }

    private void EndTurn(EnsembleConnection writer)
    {
        if (_writes[writer].Count > 0)
            _turns.Enqueue(writer);
        else
            _writes.Remove(writer);
    }
}
