using Coordination.Transports.Raft.Internal;
using Coordination.Tree.Commands;
using Coordination.Tree.Snapshots;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Writes the payloads of commands. A payload stays valid while it is referenced.</summary>
internal sealed class PayloadBuffer
{
    private const int UsualBytes = 16 << 10;

    private readonly RecordWriter _writer = new(UsualBytes);
    private readonly KeptBytes _brief = new(KeptBytes.ForMoments);
    private readonly KeptBytes _lasting = new(KeptBytes.ForLong, KeptBytes.MostForLong);

    /// <param name="origin">The origin, which precedes the command.</param>
    /// <param name="command">The command.</param>
    /// <param name="stays">Whether the payload is needed long after the command is applied.</param>
    public Memory<byte> Write(EntryOrigin origin, in Command command, bool stays = false)
    {
        // A command reads lists of the application, and may have broken off. No replica could apply the two together.
        _writer.Take(_writer.Length);
        CommandCodec.Write(_writer, command);
        int length = _writer.Length;
        Memory<byte> payload = (stays ? _lasting : _brief).Take(EntryOrigin.Length + length);
        origin.Write(payload.Span);
        _writer.Take(length).CopyTo(payload.Span[EntryOrigin.Length..]);
        return payload;
    }
}
