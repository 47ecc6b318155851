using System.Diagnostics.CodeAnalysis;
using System.Text;
using System.Text.Unicode;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Raft.Messages;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Messages between replicas as bytes: kind u8, version u8 = 1, then the fields in the order of the record. Numbers are
/// little-endian. A byte string begins with its length i32. A message of the core follows its kind and version in the
/// format of <see cref="MessageCodec"/>.
/// </summary>
internal static class PeerCodec
{
    private const byte Version = 1;
    private const int HeadBytes = 2;
    private const int ProposalBytes = sizeof(long) + sizeof(int);
    private const int MostFixedBytes = 64;

    private enum Kind : byte
    {
        Core = 1,
        Commands = 2,
        Greeting = 3,
        SnapshotPart = 4,
        SnapshotWanted = 5,
        Ping = 6,
        Pong = 7,
        Change = 8,
        Digest = 9,
    }

    /// <summary>The greatest number of bytes that <see cref="Encode"/> writes for a message.</summary>
    public static int MostBytesOf(PeerMessage message) => MostFixedBytes + message switch
    {
        PeerMessage.Core core => MessageCodec.MostBytesOf(core.Message),
        PeerMessage.Commands commands => BytesOf(commands.Proposals.Span),
        PeerMessage.Greeting greeting => greeting.Members.Length,
        PeerMessage.Change change => Encoding.UTF8.GetByteCount(change.Wanted.Address),
        PeerMessage.Digest digest => digest.Payload.Length,
        PeerMessage.SnapshotPart part => part.Bytes.Length,
        _ => 0,
    };

    /// <summary>Returns the number of bytes written.</summary>
    public static int Encode(PeerMessage message, Span<byte> to)
    {
        to[0] = (byte)KindOf(message);
        to[1] = Version;
        if (message is PeerMessage.Core core)
            return HeadBytes + MessageCodec.Encode(core.Message, to[HeadBytes..]);

        var writer = new MessageWriter(to[HeadBytes..]);
        switch (message)
        {
            case PeerMessage.Commands commands:
                Write(ref writer, commands);
                break;
            case PeerMessage.Greeting greeting:
                writer.Add((int)greeting.Seeds);
                writer.Add(greeting.Members.Span);
                writer.Add(greeting.Level);
                break;
            case PeerMessage.Change change:
                writer.Add(change.Basis);
                writer.Add((change.Wanted.Id << 8) | (int)change.Wanted.Roles);
                writer.Add(change.Wanted.Incarnation.ToByteArray().AsSpan());
                writer.Add(Encoding.UTF8.GetBytes(change.Wanted.Address).AsSpan());
                break;
            case PeerMessage.Digest digest:
                writer.Add(digest.Payload.Span);
                break;
            case PeerMessage.SnapshotPart part:
                writer.Add(part.Term);
                writer.Add(part.Position);
                writer.Add(part.Offset);
                writer.Add(part.Length);
                writer.Add(part.Bytes.Span);
                break;
            case PeerMessage.SnapshotWanted wanted:
                writer.Add(wanted.Position);
                writer.Add(wanted.Offset);
                break;
            case PeerMessage.SnapshotNotice notice:
                writer.Add(new LogPosition(notice.Index, Term: 0));
                writer.Add((long)notice.Sender);
                break;
            case PeerMessage.Ping ping:
                writer.Add(ping.Term);
                writer.Add(ping.SentAt);
                writer.Add(ping.Level);
                writer.Add((byte)(ping.Serves ? 1 : 0));
                break;
            case PeerMessage.Pong pong:
                writer.Add(pong.Term);
                writer.Add(pong.SentAt);
                writer.Add(pong.Commit);
                break;
        }

        return HeadBytes + writer.Length;
    }

    /// <summary>Says why <see cref="TryDecode"/> has refused these bytes.</summary>
    public static string DescribeFault(ReadOnlySpan<byte> refused) => refused is [_, > Version and var version, ..]
        ? $"a message has format {version}, and this version reads format {Version}"
        : "a message cannot be read";

    /// <summary>
    /// Returns false if the bytes are not a message, or have a later version. The message may refer to parts of
    /// <paramref name="from"/>.
    /// </summary>
    public static bool TryDecode(ReadOnlyMemory<byte> from, [NotNullWhen(true)] out PeerMessage? message)
    {
        message = null;
        if (from.Length < HeadBytes || from.Span[1] != Version)
            return false;
        var kind = (Kind)from.Span[0];
        from = from[HeadBytes..];
        if (kind == Kind.Core)
        {
            if (MessageCodec.TryDecode(from, out RaftMessage? core))
                message = new PeerMessage.Core(core);
            return message is not null;
        }

        var reader = new MessageReader(from);
        message = Read(ref reader, kind);
        if (!reader.IsSound)
            message = null;
        return message is not null;
    }

    /// <summary>
    /// Whether <see cref="TryDecode"/> creates a message that refers to these bytes. If not, they can be overwritten
    /// after it.
    /// </summary>
    public static bool HasViews(ReadOnlySpan<byte> message)
    {
        if (message.Length <= HeadBytes)
            return false;
        return (Kind)message[0] switch
        {
            Kind.Core => MessageCodec.HasViews(message[HeadBytes..]),
            Kind.SnapshotWanted or Kind.Ping or Kind.Pong => false,
            _ => true,
        };
    }

    /// <summary>Copies a message through its wire format, as the other side reads it.</summary>
    public static T Copy<T>(T message)
        where T : PeerMessage
    {
        byte[] bytes = new byte[MostBytesOf(message)];
        int length = Encode(message, bytes);
        return TryDecode(bytes.AsMemory(0, length), out PeerMessage? copy)
            ? (T)copy
            : throw new InvalidOperationException($"{message} cannot be read by its receiver.");
    }

    private static Kind KindOf(PeerMessage message) => message switch
    {
        PeerMessage.Core => Kind.Core,
        PeerMessage.Commands => Kind.Commands,
        PeerMessage.Greeting => Kind.Greeting,
        PeerMessage.SnapshotPart => Kind.SnapshotPart,
        PeerMessage.SnapshotWanted or PeerMessage.SnapshotNotice => Kind.SnapshotWanted,
        PeerMessage.Ping => Kind.Ping,
        PeerMessage.Pong => Kind.Pong,
        PeerMessage.Change => Kind.Change,
        PeerMessage.Digest => Kind.Digest,
        _ => throw new ArgumentOutOfRangeException(nameof(message)),
    };

    private static PeerMessage? Read(ref MessageReader reader, Kind kind) => kind switch
    {
        Kind.Commands => ReadCommands(ref reader),
        Kind.Greeting => new PeerMessage.Greeting((uint)reader.Int(), reader.Bytes(), reader.Byte()),
        Kind.SnapshotPart => new PeerMessage.SnapshotPart(
            reader.Long(), reader.Position(), reader.Long(), reader.Long(), reader.Bytes()),
        Kind.SnapshotWanted => ReadWanted(ref reader),
        Kind.Ping => new PeerMessage.Ping(
            reader.Long(), reader.Long(), reader.Byte(), Serves: reader.Byte() != 0),
        Kind.Pong => new PeerMessage.Pong(reader.Long(), reader.Long(), reader.Long()),
        Kind.Change => ReadChange(ref reader),
        Kind.Digest => new PeerMessage.Digest(reader.Bytes()),
        _ => null,
    };

    /// <summary>
    /// A notice travels as a request for a snapshot of term 0, which never exists. An older version ignores that, but
    /// would close the connection at an unknown kind.
    /// </summary>
    private static PeerMessage ReadWanted(ref MessageReader reader)
    {
        (LogPosition position, long offset) = (reader.Position(), reader.Long());
        return position.Term == 0 && offset <= byte.MaxValue
            ? new PeerMessage.SnapshotNotice(position.Index, (byte)offset)
            : new PeerMessage.SnapshotWanted(position, offset);
    }

    private static PeerMessage.Change? ReadChange(ref MessageReader reader)
    {
        long basis = reader.Long();
        int idAndRoles = reader.Int();
        ReadOnlyMemory<byte> incarnation = reader.Bytes();
        ReadOnlyMemory<byte> address = reader.Bytes();
        if (incarnation.Length != 16 || !Utf8.IsValid(address.Span))
            return null;
        return new PeerMessage.Change(basis, new Member(
            (byte)(idAndRoles >> 8),
            new Guid(incarnation.Span),
            (MemberRoles)(byte)idAndRoles,
            Encoding.UTF8.GetString(address.Span)));
    }

    private static int BytesOf(ReadOnlySpan<Proposal> proposals)
    {
        int bytes = proposals.Length * ProposalBytes;
        foreach (Proposal proposal in proposals)
            bytes += proposal.Payload.Length;
        return bytes;
    }

    private static void Write(ref MessageWriter writer, PeerMessage.Commands commands)
    {
        writer.Add(commands.Term);
        writer.Add(commands.Run);
        writer.Add(commands.Attempt);
        writer.Add(commands.Part);
        writer.Add(commands.Proposals.Length);
        foreach (Proposal proposal in commands.Proposals.Span)
        {
            writer.Add(proposal.Token);
            writer.Add(proposal.Payload.Span);
        }
    }

    private static PeerMessage.Commands? ReadCommands(ref MessageReader reader)
    {
        long term = reader.Long();
        long run = reader.Long();
        int attempt = reader.Int();
        int part = reader.Int();
        int count = reader.Int();
        if (count < 0 || count > reader.Left / ProposalBytes)
            return null;
        var proposals = new Proposal[count];
        for (int i = 0; i < count; i++)
            proposals[i] = new Proposal(reader.Long(), EntryKind.Command, reader.Bytes());
        return new PeerMessage.Commands(term, run, attempt, part, proposals);
    }
}
