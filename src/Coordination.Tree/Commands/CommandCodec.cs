using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using Coordination.Requests;
using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;

namespace Coordination.Tree.Commands;

/// <summary>Encodes and decodes commands for a log.</summary>
/// <remarks>
/// A record has a version, then the time, the session, the numbers, the caller and the request. The zxid follows from
/// the position in the log and is not written. The format of a version never changes: changes need a new version, so
/// logs of every release stay readable.
/// </remarks>
internal static class CommandCodec
{
    private const byte Version = 1;

    public static void Write(RecordWriter to, in Command command)
    {
        to.Byte(Version);
        to.Int64(command.TimeMs);
        to.Int64(command.Session.Value);
        to.Number(command.Attach);
        to.Number(command.Xid);
        to.Number(command.AckedXid);
        CallerCodec.Write(to, command.Caller);
        if (command.Body is ReusedSet set)
            RequestCodec.WriteSet(to, set.Path, set.Data, set.Version);
        else
            RequestCodec.Write(to, command.Body);
    }

    /// <summary>Decodes a record that consists of one command.</summary>
    /// <param name="record">The record. The data of the command refers to its memory.</param>
    /// <param name="command">The command without its zxid.</param>
    /// <param name="fault">The reason why the record is invalid.</param>
    /// <param name="callers">Remembers the caller of the last command; null to decode each anew.</param>
    /// <param name="set">An object that becomes the body of most sets; null for a request of their own.</param>
    public static bool TryRead(
        ReadOnlyMemory<byte> record, out Command command, [NotNullWhen(false)] out string? fault,
        CallerCodec? callers = null, ReusedSet? set = null)
    {
        var from = new RecordReader(record.Span);
        byte version = from.Byte();
        if (version != Version)
            from.Fail($"the command is of version {version}, not {Version}");
        long timeMs = from.Int64();
        var session = new SessionId(from.Int64());
        int attach = from.Int32("an attach number");
        int xid = from.Int32("an xid");
        int ackedXid = from.Int32("an acknowledged xid");
        Identities caller = callers is null ? CallerCodec.Read(ref from) : callers.Read(ref from, record.Span);
        IRequest body = set is not null && RequestCodec.TryReadSet(ref from, record, set)
            ? set
            : RequestCodec.Read(ref from, record);
        if (!from.IsBad && from.Position != record.Length)
            from.Fail($"{record.Length - from.Position} bytes follow the command");

        command = new Command(default, timeMs, session, attach, xid, ackedXid, caller, body);
        fault = from.IsShort ? "the command ends too early" : from.Fault;
        return fault is null;
    }

    /// <summary>Replaces the time in a record. A record of another version stays as it is.</summary>
    public static void SetTime(Span<byte> record, long timeMs)
    {
        if (record is [Version, ..])
            BinaryPrimitives.TryWriteInt64LittleEndian(record[1..], timeMs);
    }

    /// <summary>
    /// Decodes a record only if it moves a session to another replica. Such a command has no session, but nearly all
    /// others have one, and they are skipped without decoding.
    /// </summary>
    public static bool TryReadAttach(ReadOnlyMemory<byte> record, out AttachSessionRequest attach)
    {
        attach = default;
        var from = new RecordReader(record.Span);
        from.Byte();
        from.Int64();
        if (from.Int64() != 0 || !TryRead(record, out Command command, out _)
            || command.Body is not AttachSessionRequest found)
            return false;
        attach = found;
        return true;
    }
}
