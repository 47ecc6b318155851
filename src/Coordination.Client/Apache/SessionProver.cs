using Coordination.Calls;
using Coordination.Requests;
using Coordination.Sessions;

namespace Coordination.Apache;

/// <summary>
/// Sends the requests that prove a session, as a <see cref="ProofChain"/> needs them. It remembers the znodes that make
/// up the session's leases: while there are any, only committed writes prove it. Used inside the client's gate only.
/// </summary>
internal sealed class SessionProver(RequestPipe pipe, SessionMachine machine, TimeProvider clock)
{
    /// <summary>
    /// The most znodes that are remembered. Others may delete them unnoticed, so the set would only grow. Beyond this
    /// the root stands for them all, until the session ends.
    /// </summary>
    public const int MostHeld = 10_000;

    private readonly HashSet<ZPath> _held = [];

    /// <summary>A znode of the session becomes a lease, which others get when the session ends.</summary>
    /// <returns>
    /// Whether the session is proven well enough for a lease. If not, it will be by the next committed write.
    /// </returns>
    public bool TryHold(ZPath path) => !TryRemember(path) || machine.Proof.TryHold(clock.GetTimestamp());

    /// <summary>The session may have a lease at this path. The next check finds that out.</summary>
    public void MayHold(ZPath path)
    {
        if (TryRemember(path))
            machine.Proof.MayHold();
    }

    /// <summary>The znode is no lease any more.</summary>
    public void Release(ZPath path)
    {
        if (_held.Remove(path) && _held.Count == 0)
            machine.Proof.HoldNothing();
    }

    /// <summary>The session is lost, and its leases with it. The kept ones return if it is taken up again.</summary>
    public void Lose(KeptEphemerals kept) =>
        _held.RemoveWhere(path => path.IsRoot ? kept.IsEmpty : !kept.Keeps(path));

    /// <summary>A session comes into force.</summary>
    /// <param name="isTakenUp">Whether it is the one that was lost.</param>
    /// <param name="isInherited">Whether it comes from another client, with znodes that this one does not know.</param>
    public void Begin(bool isTakenUp, bool isInherited)
    {
        if (!isTakenUp)
            _held.Clear();
        if (isInherited)
            MayHold(ZPath.Root);
        else if (_held.Count > 0)
            MayHold(_held.First());
    }

    /// <summary>Sends a heartbeat that only the leader can answer, through the client's server.</summary>
    public void Sync() => Send(new SyncRequest(ZPath.Root), static (prover, sentAt, code) =>
    {
        if (code == ErrorCode.Ok)
            prover.Machine.Synced(prover.Now, sentAt);
    });

    /// <summary>
    /// Has the ensemble commit that a held znode exists. There is no smaller write: it changes nothing and fires no
    /// watch.
    /// </summary>
    public void Commit()
    {
        if (_held.Count == 0)
            return;
        ZPath path = _held.First();
        Send(new MultiRequest([new CheckVersionRequest(path, -1)]), (prover, sentAt, code) =>
            prover.Committed(path, sentAt, code));
    }

    private SessionMachine Machine => machine;

    private long Now => clock.GetTimestamp();

    // False if every answer proves the session.
    private bool TryRemember(ZPath path)
    {
        if (machine.Session is not { RemembersAnswers: false })
            return false;
        if (!_held.Contains(ZPath.Root) && _held.Add(path) && _held.Count > MostHeld)
        {
            _held.Clear();
            _held.Add(ZPath.Root);
        }

        return true;
    }

    private void Committed(ZPath path, long sentAt, ErrorCode code)
    {
        if (CommittedWrites.IsCommitted(OpCode.Multi, code))
            machine.Answered(Now, sentAt, isCommitted: true);
        if (code != ErrorCode.NoNode)
            return;
        Release(path); // Another client has deleted it: the next held znode is checked at once.
        Commit();
    }

    private void Send<T>(in T request, Action<SessionProver, long, ErrorCode> answered)
        where T : struct, IRequest
    {
        ControlCall<T>? call = null;
        call = new ControlCall<T>(request, outlivesConnection: false, answer =>
            answered(this, call!.SentAt, answer.Code)); // Not null: it is set before it is sent.
        pipe.SendNow(call);
    }
}
