using Coordination.Ensemble;
using Coordination.Tree.Sessions;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Moves sessions without a client to the leader, if their replica keeps restarting. Each start of a replica begins
/// the time-outs of its sessions again. So a process that crashes often would keep its old locks for ever.
/// </summary>
/// <remarks>
/// A replica has probably restarted if its connection breaks, and it then reports that it serves nobody. A session that
/// no client has resumed between two restarts is moved, and expires on the leader as any other. A wrong guess may move
/// a session that has a client. That only makes the client reconnect. The count outlasts a term: if the
/// majority needs the replica, each of its restarts costs an election.
/// </remarks>
/// <param name="logger">Is told of moved sessions.</param>
internal sealed partial class StrandedSessions(ILogger logger)
{
    private readonly Lock _gate = new();
    private readonly Phase[] _phases = new Phase[byte.MaxValue + 1];
    private readonly Queue<byte> _restarted = new();

    // The sessions of each replica at its last restart. Only the applier's thread uses them.
    private readonly Dictionary<byte, HashSet<(SessionId, int Attach)>> _sessions = [];

    private enum Phase
    {
        Serving,
        Unreachable,
        Starting,
    }

    /// <summary>Notes that the connection to a replica has broken. Any thread may call this.</summary>
    public void OnUnreachable(byte replica)
    {
        lock (_gate)
        {
            if (_phases[replica] == Phase.Serving)
                _phases[replica] = Phase.Unreachable;
        }
    }

    /// <summary>Notes that a replica serves clients. Any thread may call this.</summary>
    public void OnServing(byte replica)
    {
        lock (_gate)
            _phases[replica] = Phase.Serving;
    }

    /// <summary>Notes that a replica has reported that it serves nobody. Any thread may call this.</summary>
    public void OnIdle(byte replica)
    {
        lock (_gate)
        {
            if (_phases[replica] != Phase.Unreachable)
                return;
            _phases[replica] = Phase.Starting;
            if (!_restarted.Contains(replica))
                _restarted.Enqueue(replica);
        }
    }

    /// <summary>Forgets the restarts seen so far, because another replica leads and counts them.</summary>
    public void OnFollowing()
    {
        lock (_gate)
            _restarted.Clear();
    }

    /// <summary>Moves the sessions that are stranded. A leader calls it with every tick.</summary>
    public void MoveTo(CoordinationEnsemble ensemble)
    {
        while (!ensemble.IsSuspended && TryTakeRestarted(out byte replica))
        {
            SessionRecord[] present = ensemble.SessionsOf(replica);
            HashSet<(SessionId, int)> earlier = _sessions.GetValueOrDefault(replica, []);
            int moved = ensemble.MoveHere(present.Where(session => earlier.Contains((session.Id, session.Attach))));
            if (moved > 0)
                Log.Moved(logger, replica, moved);
            _sessions[replica] = [.. present.Select(static session => (session.Id, session.Attach))];
        }
    }

    private bool TryTakeRestarted(out byte replica)
    {
        lock (_gate)
            return _restarted.TryDequeue(out replica);
    }
}
