using Coordination.Raft;
using Coordination.Raft.Log;
using Coordination.Raft.Messages;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Testing;

/// <summary>
/// Checks that a replica promises only what is on its disk, and that its next process still knows it. An audit lasts as
/// long as the disk.
/// </summary>
/// <param name="id">The number of the replica.</param>
/// <param name="disk">Its disk.</param>
/// <param name="cluster">The checks between replicas.</param>
internal sealed class ReplicaAudit(byte id, SimulatedDisk disk, ClusterAudit cluster) : IReplicaObserver
{
    private readonly HashSet<LogPosition> _everWritten = [];
    private RaftCore? _core; // Null before the cluster is founded.
    private HardState _written;
    private LogPosition _lastWritten;
    private int _cutsUnderWay; // Writes that replace entries. After a crash, they may or may not have happened.

    /// <summary>
    /// Allows the next process to know less. A damaged last batch looks torn if a power cut has also lost its mark.
    /// The checks between replicas do not forgive an election that such a replica then decides.
    /// </summary>
    public void Forgive() => (_written, _lastWritten) = (default, default);

    public void OnStarted(RaftCore core)
    {
        CheckSynced("its recovered log");
        RaftLog log = core.State.Log;

        // The only voter has already begun an election. That is not on the disk yet, and hides its last vote.
        HardState restored = core.Role == RaftRole.Candidate
            ? new HardState(core.Term - 1, _written.Vote, 0)
            : new HardState(core.Term, core.State.Vote, 0);
        if (GoesBack(restored))
            cluster.Fail($"Replica {id} has forgotten term {_written.Term} or its vote in it.");

        // A snapshot from the leader replaces the log as soon as its file is durable.
        bool isReplaced = log.Last == log.Start && _core is not null && !ClusterAudit.Has(_core.State.Log, log.Start);
        if (!isReplaced && _cutsUnderWay == 0 && !ClusterAudit.Has(log, _lastWritten))
            cluster.Fail($"Replica {id} has lost entry {_lastWritten.Index}, which was on its disk.");

        (_core, _cutsUnderWay) = (core, 0);
        (_written, _lastWritten) = (restored, log.Last);
        cluster.OnVoters(core.Members.Voters.Length);
        for (long index = log.Start.Index + 1; index <= log.LastIndex; index++)
        {
            cluster.OnAppended(log[index], log.TermAt(index - 1));
            OnDurable(log[index].Position);
        }
    }

    public void OnOutput(RaftOutput output)
    {
        RaftCore core = _core!; // Not null: it has made the output.
        switch (output)
        {
            case RaftOutput.Append append:
                OnAppend(append, core.State.Log);
                break;
            case RaftOutput.Apply apply:
                foreach (Entry entry in apply.Entries.Span)
                    cluster.OnCommitted(entry.Position, core.Term);
                break;
            case RaftOutput.RoleChanged { Role: RaftRole.Leader } elected:
                cluster.OnElected(id, elected.Term);
                if (core.Term == elected.Term)
                    cluster.CheckLeader(elected.Term, core.State.Log);
                break;
            case RaftOutput.MembersChanged changed:
                cluster.OnVoters(changed.Members.Voters.Length);
                break;
        }
    }

    public void OnWritten(RaftOutput.Append append)
    {
        CheckSynced("a write");
        if (append.HardState is { } next)
        {
            if (GoesBack(next))
                cluster.Fail($"Replica {id} goes back on term {_written.Term} or its vote in it.");
            _written = next;
        }

        if (IsCut(append))
            (_cutsUnderWay, _lastWritten) = (_cutsUnderWay - 1, append.Snapshot ?? default);
        foreach (Entry entry in append.Entries.Span)
            OnDurable(entry.Position);
    }

    /// <summary>Checks a message that leaves the replica.</summary>
    public void OnSent(byte peer, RaftMessage message)
    {
        // A later term on the disk also keeps the replica from voting again in this one.
        if (message is VoteAnswer { IsPreVote: false, IsGranted: true } vote && _written.Term <= vote.Campaign
            && (_written.Term, _written.Vote) != (vote.Campaign, peer))
            cluster.Fail($"Replica {id} votes for {peer} in term {vote.Campaign}, and that is not on its disk.");

        // In a later term, the log may have another entry there.
        if (message is AppendAnswer answer && _core is { State.Log: var log } && _core.Term == answer.Term
            && answer.Match > log.Start.Index
            && !_everWritten.Contains(new LogPosition(answer.Match, log.TermAt(answer.Match))))
            cluster.Fail($"Replica {id} acknowledges entry {answer.Match}, which is not on its disk.");
    }

    private static bool IsCut(RaftOutput.Append append) => append.Snapshot is not null || append.TruncateFrom > 0;

    private bool GoesBack(HardState next) =>
        next.Term < _written.Term || (next.Term == _written.Term && _written.Vote != 0 && next.Vote != _written.Vote);

    private void CheckSynced(string what)
    {
        if (disk.FindUnsyncedSegment() is { } segment)
            cluster.Fail($"Replica {id} takes {what} for durable, and {segment} is not synced.");
    }

    private void OnDurable(LogPosition entry)
    {
        _lastWritten = entry;
        _everWritten.Add(entry);
        cluster.OnDurable(id, entry);
    }

    private void OnAppend(RaftOutput.Append append, RaftLog log)
    {
        if (IsCut(append))
            _cutsUnderWay++;
        foreach (Entry entry in append.Entries.Span)
        {
            bool isInLog = entry.Index > log.Start.Index && log.Has(entry.Position);
            cluster.OnAppended(entry, isInLog ? log.TermAt(entry.Index - 1) : null);
        }
    }
}
