using Coordination.Internal;
using Coordination.Requests;
using Coordination.Tree.Security;
using Coordination.Tree.Snapshots;

namespace Coordination.Tree.Commands;

/// <summary>
/// Encodes and decodes the requests of commands. Logs contain the numbers of their kinds, so these never change.
/// </summary>
internal static class RequestCodec
{
    private const byte Other = 0;
    private const byte Create = 1;
    private const byte Delete = 2;
    private const byte SetData = 3;
    private const byte SetAcl = 4;
    private const byte Check = 5;
    private const byte Multi = 6;
    private const byte CreateSession = 7;
    private const byte AttachSession = 8;
    private const byte CloseSession = 9;
    private const byte ExpireSession = 10;
    private const byte DeleteIfStillEmpty = 11;
    private const byte DeleteIfExpired = 12;
    private const byte EnforceQuota = 13;

    // The encoded Acl.Open. Nearly every znode is created with it, so it is recognized without decoding it.
    private static ReadOnlySpan<byte> OpenAcl => "\u0001\u001f\u0005world\u0006anyone"u8;

    public static void Write(RecordWriter to, IRequest request)
    {
        switch (request)
        {
            case SetDataRequest r:
                WriteSet(to, r.Path.Value, r.Data, r.Version);
                break;
            case CreateRequest r:
                WritePath(to, Create, r.Path);
                WriteData(to, r.Data);
                WriteAcl(to, r.Acl);
                to.Number((int)r.Mode);
                to.Int64(r.TimeToLiveMs);
                to.Flag(r.WithStat);
                break;
            case DeleteRequest r:
                WritePath(to, Delete, r.Path);
                to.Number(r.Version);
                break;
            case MultiRequest r:
                WriteOperations(to, r.Operations);
                break;
            case CheckVersionRequest r:
                WritePath(to, Check, r.Path);
                to.Number(r.Version);
                break;
            case SetAclRequest r:
                WritePath(to, SetAcl, r.Path);
                WriteAcl(to, r.Acl);
                to.Number(r.AclVersion);
                break;
            default:
                WriteOfEnsemble(to, request);
                break;
        }
    }

    public static void WriteSet(RecordWriter to, ReadOnlySpan<char> path, ReadOnlyMemory<byte> data, int version)
    {
        to.Byte(SetData);
        to.Text(path);
        WriteData(to, data);
        to.Number(version);
    }

    /// <summary>Decodes a request. The result is valid only if the reader has no error.</summary>
    /// <param name="from">The reader.</param>
    /// <param name="record">The memory that <paramref name="from"/> reads. The data of the request refers to
    /// it.</param>
    /// <param name="isWithinMulti">Whether the request is part of a multi. Such a request cannot be a multi
    /// itself.</param>
    public static IRequest Read(ref RecordReader from, ReadOnlyMemory<byte> record, bool isWithinMulti = false)
    {
        byte kind = from.Byte();
        switch (kind)
        {
            case SetData:
                return new SetDataRequest(ReadPath(ref from), ReadData(ref from, record), from.Int32("a version"));
            case Create:
                return ReadCreate(ref from, record);
            case Delete:
                return new DeleteRequest(ReadPath(ref from), from.Int32("a version"));
            case Multi when !isWithinMulti:
                return ReadOperations(ref from, record);
            case Check:
                return new CheckVersionRequest(ReadPath(ref from), from.Int32("a version"));
            case SetAcl:
                return new SetAclRequest(ReadPath(ref from), ReadAcl(ref from), from.Int32("an ACL version"));
            default:
                return ReadOfEnsemble(ref from, kind);
        }
    }

    /// <summary>
    /// Decodes a set into an object that is used again. Its path must be valid ASCII of at most 127 bytes. Otherwise it
    /// returns false, and reads nothing. The first two parameters are those of <see cref="Read"/>.
    /// </summary>
    public static bool TryReadSet(ref RecordReader from, ReadOnlyMemory<byte> record, ReusedSet into)
    {
        if (record.Span[from.Position..] is not [SetData, <= ReusedSet.LongestPath and var length, .. var rest]
            || rest.Length < length || !into.TrySetPath(rest[..length]))
            return false;
        from.Raw(2 + length);
        into.Data = ReadData(ref from, record);
        into.Version = from.Int32("a version");
        return true;
    }

    private static void WriteOfEnsemble(RecordWriter to, IRequest request)
    {
        switch (request)
        {
            case CreateSessionRequest r:
                to.Byte(CreateSession);
                WritePassword(to, r.Password);
                to.Number(r.TimeoutMs);
                to.Byte(r.Replica);
                to.Flag(r.RemembersAnswers);
                break;
            case AttachSessionRequest r:
                to.Byte(AttachSession);
                to.Int64(r.Session.Value);
                WritePassword(to, r.Password);
                to.Byte(r.Replica);
                break;
            case CloseSessionRequest:
                to.Byte(CloseSession);
                break;
            case ExpireSessionRequest r:
                to.Byte(ExpireSession);
                to.Int64(r.Session.Value);
                to.Number(r.Attach);
                break;
            case DeleteIfStillEmptyRequest r:
                WritePath(to, DeleteIfStillEmpty, r.Path);
                to.Number(r.Cversion);
                break;
            case DeleteIfExpiredRequest r:
                WritePath(to, DeleteIfExpired, r.Path);
                to.Int64(r.Mzxid.Value);
                break;
            case EnforceQuotaRequest r:
                to.Byte(EnforceQuota);
                to.Flag(r.Enforce);
                break;
            default:
                to.Byte(Other);
                to.Number((int)(request?.OpCode ?? OpCode.Error));
                break;
        }
    }

    private static IRequest ReadOfEnsemble(ref RecordReader from, byte kind)
    {
        switch (kind)
        {
            case CreateSession:
                return new CreateSessionRequest(
                    ReadPassword(ref from),
                    from.Int32("a session timeout"),
                    from.Byte(),
                    from.Flag("whether answers are kept"));
            case AttachSession:
                return new AttachSessionRequest(new SessionId(from.Int64()), ReadPassword(ref from), from.Byte());
            case CloseSession:
                return new CloseSessionRequest();
            case ExpireSession:
                return new ExpireSessionRequest(new SessionId(from.Int64()), from.Int32("an attach number"));
            case DeleteIfStillEmpty:
                return new DeleteIfStillEmptyRequest(ReadPath(ref from), from.Int32("a child version"));
            case DeleteIfExpired:
                return new DeleteIfExpiredRequest(ReadPath(ref from), new Zxid(from.Int64()));
            case EnforceQuota:
                return new EnforceQuotaRequest(from.Flag("whether quotas are enforced"));
            case Other:
                return new OtherRequest((OpCode)from.Int32("an operation code"));
            default:
                from.Fail($"the request is of the unknown kind {kind}");
                return new OtherRequest(OpCode.Error);
        }
    }

    private static CreateRequest ReadCreate(ref RecordReader from, ReadOnlyMemory<byte> record) => new(
        ReadPath(ref from),
        ReadData(ref from, record),
        ReadAcl(ref from),
        (CreateMode)from.Int32("a kind of znode"),
        from.Int64(),
        from.Flag("whether the stat is answered"));

    private static void WriteOperations(RecordWriter to, IReadOnlyList<IRequest>? operations)
    {
        to.Byte(Multi);
        int count = operations?.Count ?? 0; // Read once: no replica could read an entry with a wrong number.
        to.Number(count);
        for (int i = 0; i < count; i++)
        {
            // A multi within a multi is always refused, so only its kind is written.
            IRequest operation = operations![i]; // Not null: it has an element.
            if (operation is MultiRequest)
                WriteOfEnsemble(to, operation);
            else
                Write(to, operation);
        }
    }

    private static MultiRequest ReadOperations(ref RecordReader from, ReadOnlyMemory<byte> record)
    {
        int count = from.Count(SnapshotFormat.MostOperations, "the number of operations");
        var operations = new List<IRequest>();
        for (int i = 0; i < count && !from.IsBad; i++)
            operations.Add(Read(ref from, record, isWithinMulti: true));
        return new MultiRequest(operations);
    }

    private static void WritePath(RecordWriter to, byte kind, ZPath path)
    {
        to.Byte(kind);
        to.Text(path.Value);
    }

    private static ZPath ReadPath(ref RecordReader from)
    {
        // The path of a sequential create can end with a slash.
        if (!ZPath.TryParseSequentialPrefix(from.Text(SnapshotFormat.MostTextBytes, "a path"), out ZPath path))
            from.Fail("a path is not valid");
        return path;
    }

    private static void WriteData(RecordWriter to, ReadOnlyMemory<byte> data)
    {
        to.Flag(NoData.Is(data));
        to.Bytes(data.Span);
    }

    private static ReadOnlyMemory<byte> ReadData(ref RecordReader from, ReadOnlyMemory<byte> record)
    {
        bool isNone = from.Flag("whether there is no data");
        int length = from.Bytes(SnapshotFormat.MostDataBytes, "the length of data").Length;
        return isNone || from.IsBad ? NoData.Value : record.Slice(from.Position - length, length);
    }

    private static void WriteAcl(RecordWriter to, IReadOnlyList<Acl>? acl)
    {
        int count = acl?.Count ?? 0; // Read once, as for operations.
        to.Number(count);
        for (int i = 0; i < count; i++)
        {
            Acl entry = acl![i]; // Not null: it has an element.
            AuthId id = CanBeWritten(entry.Id) ? entry.Id : new AuthId("", "");
            to.Number((int)entry.Permissions);
            to.Text(id.Scheme);
            to.Text(id.Id);
        }
    }

    // A caller in this process can pass null, or half of a surrogate pair. The tree refuses these, as it does the empty
    // scheme. It ignores the id of auth.
    private static bool CanBeWritten(AuthId id) =>
        id.Scheme is not null && id.Id is not null && (id.Scheme == AuthSchemes.Auth || AuthSchemes.IsText(id.Id));

    private static IReadOnlyList<Acl> ReadAcl(ref RecordReader from)
    {
        if (from.TrySkip(OpenAcl))
            return Acl.Open;

        int count = from.Count(SnapshotFormat.MostAclEntries, "the number of ACL entries");
        var acl = new List<Acl>();
        for (int i = 0; i < count && !from.IsBad; i++)
        {
            var permissions = (Permissions)from.Int32("permissions");
            string scheme = from.Text(SnapshotFormat.MostTextBytes, "a scheme");
            acl.Add(new Acl(permissions, new AuthId(scheme, from.Text(SnapshotFormat.MostTextBytes, "an identity"))));
        }

        return acl is [{ } only] && only == Acl.Open[0] ? Acl.Open : acl;
    }

    private static void WritePassword(RecordWriter to, SessionPassword password)
    {
        Span<byte> bytes = stackalloc byte[SessionPassword.Length];
        password.CopyTo(bytes);
        to.Bytes(bytes);
    }

    private static SessionPassword ReadPassword(ref RecordReader from)
    {
        ReadOnlySpan<byte> bytes = from.Bytes(SessionPassword.Length, "the length of a password");
        if (bytes.Length == SessionPassword.Length)
            return new SessionPassword(bytes);
        from.Fail("a password is too short");
        return default;
    }
}
