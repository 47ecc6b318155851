using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Replaces connections over which no question has been answered for long. A proxy acknowledges bytes itself, so TCP
/// reports nothing if they never arrive behind it.
/// </summary>
internal sealed class SilentLinks
{
    /// <summary>30 s by default. On a slow link, a question may wait that long behind a part of a snapshot.</summary>
    private const int MostTicks = 600;

    /// <summary>A new replica asks ten times a second, and a removed one with each tick.</summary>
    public const int MostVainQuestions = 300;

    private readonly int[] _questions = new int[byte.MaxValue + 1];
    private readonly int[] _ticks = new int[byte.MaxValue + 1];
    private readonly bool[] _hasAnswered = new bool[byte.MaxValue + 1];

    /// <summary>Notes a message of another replica. Any thread may call this.</summary>
    /// <remarks>
    /// Pings can stay unanswered for the whole transfer of a snapshot: the follower may not know its leader yet, or the
    /// leader may have no majority without this follower. A new connection would interrupt the transfer. So
    /// other answers count too, also those of strangers. A part after the first one follows a confirmation.
    /// </remarks>
    public void OnMessage(byte peer, PeerMessage message)
    {
        if (message is PeerMessage.Pong or PeerMessage.Core { Message: HeartbeatAnswer }
            or PeerMessage.SnapshotPart { Offset: > 0 })
            Volatile.Write(ref _hasAnswered[peer], true);
    }

    /// <summary>Answers a replica that is no member. If it keeps asking, the answers may not arrive.</summary>
    public void Answer(ReplicaIdentity stranger, PeerMessage answer, IPeers peers)
    {
        if (Interlocked.Increment(ref _questions[stranger.ReplicaId]) % MostVainQuestions == 0)
            peers.Renew(stranger);
        peers.Answer(stranger, answer);
    }

    /// <summary>A leader expects answers of all, a follower of its leader, and any other replica of anybody.</summary>
    public void Tick(RaftCore core, byte self, IPeers peers)
    {
        foreach (Member member in core.Members.Members)
        {
            bool isAsked = member.Id != self && (core.Leader == self || core.Leader == 0 || core.Leader == member.Id);
            bool hasAnswered = Interlocked.Exchange(ref _hasAnswered[member.Id], false);
            _ticks[member.Id] = isAsked && !hasAnswered ? _ticks[member.Id] + 1 : 0;
            if (_ticks[member.Id] < MostTicks)
                continue;
            _ticks[member.Id] = 0;
            peers.Renew(member.Id);
        }
    }
}
