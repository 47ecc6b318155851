using System.Runtime.CompilerServices;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Plays a change of the leader among three cores in memory, so that the runtime compiles that code. Otherwise a
/// follower compiles it when it first leads, while the whole cluster waits: a hand-over then takes 36 ms, not 13 ms.
/// The cores share nothing with a replica.
/// </summary>
internal sealed class Rehearsal
{
    private static readonly byte[] Ids = [1, 2, 3];
    private static int _hasBegun;

    private readonly RaftCore[] _cores;

    private Rehearsal()
    {
        var members = new Membership([.. Ids.Select(id => new Member(id, Guid.Empty, MemberRoles.Voter, ""))]);
        var first = new LogPosition(Index: 1, Term: 1);
        var founded = new RestoredState(new HardState(Term: 1, Vote: 0, Commit: 1), first, members, first, default);
        _cores = [.. Ids.Select(id => new RaftCore(new RaftConfig { Id = id }, founded, seed: id))];
    }

    /// <summary>Rehearses in the background, once in a process. Native code needs no rehearsal.</summary>
    public static void Begin()
    {
        if (RuntimeFeature.IsDynamicCodeCompiled && Interlocked.Exchange(ref _hasBegun, 1) == 0)
            WorkScheduler.ThreadPool.PostApart(new ActionWorkItem(static () => Play()));
    }

    /// <summary>Plays the rehearsal, and returns the cores.</summary>
    public static IReadOnlyList<RaftCore> Play()
    {
        var rehearsal = new Rehearsal();
        Proposal[] commands = [new(1, EntryKind.Command, new byte[1])];
        var forwarded = new PeerMessage.Commands(Term: 1, Run: 1, Attempt: 0, Part: 0, commands);
        var write = new RaftInput.Propose(new ForwardedCommands().Take(peer: 2, PeerCodec.Copy(forwarded)));
        rehearsal.Run(1, RaftInput.Campaign.Instance);
        rehearsal.Run(1, write, new RaftInput.ReadIndex(1), RaftInput.Tick.Instance);
        rehearsal.Run(1, new RaftInput.TransferLeadership(0), write);
        return rehearsal._cores;
    }

    /// <summary>Gives inputs to one core, and goes on until no core has an output.</summary>
    private void Run(byte id, params ReadOnlySpan<RaftInput> inputs)
    {
        foreach (RaftInput input in inputs)
            _cores[id - 1].Step(input);
        while (Ids.Any(TryRoute))
        {
            // An output of one core is an input of another.
        }
    }

    private bool TryRoute(byte id)
    {
        if (!_cores[id - 1].TryTake(out RaftOutput? output))
            return false;
        if (output is RaftOutput.Send send)
            Deliver(id, send);
        else if (output is RaftOutput.Append append)
        {
            _cores[id - 1].Step(new RaftInput.Persisted(append.Sequence));
            foreach (RaftOutput.Send promise in append.ThenSend.Span)
                Deliver(id, promise);
        }

        return true;
    }

    private void Deliver(byte from, RaftOutput.Send send)
    {
        PeerMessage.Core heard = PeerCodec.Copy(new PeerMessage.Core(send.Message));
        _cores[send.Peer - 1].Step(new RaftInput.Receive(from, heard.Message));
    }
}
