using System.Runtime.InteropServices;
using Coordination.Ensemble.Connections;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>A command or a sync of this replica's clients on its way through the log.</summary>
/// <param name="Number">Identifies the command when its entry is committed: see <see cref="EntryOrigin"/>.</param>
/// <param name="Origin">See <see cref="Coordination.Ensemble.ICommandLog.TryOrder"/>.</param>
/// <param name="Payload">The payload of the entry; empty for a sync.</param>
internal readonly record struct Proposed(long Number, object? Origin, ReadOnlyMemory<byte> Payload)
{
    /// <summary>
    /// Whether the command must be left out: it asks for a session on a closed connection, or an earlier write of its
    /// connection was left out. The end of a session is always kept, as the session would expire anyway.
    /// </summary>
    /// <remarks>A closed connection never opens again, so its phase can be read without the exclusion.</remarks>
    public bool IsAbandoned => Origin is EnsembleConnection { Phase: ConnectionPhase.Closed }
        or LoggedWrite { EndsSession: false, Connection.Requests.AreAbandoned: true };

    /// <summary>
    /// Abandons the command and all later writes of its connection, if that is closed. The client may have moved the
    /// session to another replica, or may have checked with a new session that the write has not happened.
    /// </summary>
    public bool TryAbandon()
    {
        if (Origin is LoggedWrite { Connection: { Phase: ConnectionPhase.Closed } writer })
            writer.Requests.AreAbandoned = true;
        return IsAbandoned;
    }

    /// <summary>Gives the command another number. This changes its payload, which no leader may have got yet.</summary>
    public Proposed Renumber(byte replica, long number)
    {
        new EntryOrigin(replica, number).Write(MemoryMarshal.AsMemory(Payload).Span);
        return this with { Number = number };
    }
}
