using Coordination.Raft;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Receives the commands that other replicas forward to this leader. Takes those of each replica in order, without a
/// gap and only once, although messages may be lost and repeated.
/// </summary>
internal sealed class ForwardedCommands
{
    // Each run of a replica has an entry until the term ends, because messages of an earlier run may still arrive.
    private readonly Dictionary<(byte Peer, long Run), Sender> _senders = [];
    private long _term;

    /// <summary>
    /// Returns the new commands of a message; empty if there are none, or if an earlier message is missing.
    /// </summary>
    public ReadOnlyMemory<Proposal> Take(byte peer, PeerMessage.Commands message)
    {
        if (message.Term != _term)
            _senders.Clear(); // In a new term every replica starts again with its uncommitted commands.
        _term = message.Term;

        Sender sender = _senders.GetValueOrDefault((peer, message.Run), new Sender(Attempt: -1, 0, null));
        bool isNewAttempt = message.Attempt > sender.Attempt;
        if (message.Attempt < sender.Attempt || message.Part != (isNewAttempt ? 0 : sender.NextPart))
            return default;

        ReadOnlyMemory<Proposal> commands = message.Proposals;
        while (!commands.IsEmpty && commands.Span[0].Token <= sender.LastNumber)
            commands = commands[1..];
        long? last = commands.IsEmpty ? sender.LastNumber : commands.Span[^1].Token;
        _senders[(peer, message.Run)] = new Sender(message.Attempt, message.Part + 1, last);
        return commands;
    }

    private readonly record struct Sender(int Attempt, int NextPart, long? LastNumber);
}
