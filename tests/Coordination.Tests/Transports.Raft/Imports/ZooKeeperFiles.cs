using System.Buffers.Binary;
using System.Text;
using Coordination.Requests;
using Coordination.Transports.Raft.Imports;

namespace Coordination.Tests.Transports.Raft.Imports;

/// <summary>Writes the files of a ZooKeeper in states that a real one is hard to bring into.</summary>
internal sealed class ZooKeeperFiles : IDisposable
{
    public const long SnapshotZxid = 0x64;

    /// <summary>The least zeros that end a log.</summary>
    public const int PaddingBytes = 12;

    private const long OpenAcl = -1;

    private readonly MemoryStream _log = new();

    /// <summary>The znodes of the snapshot, parents first. At first they are those that every ZooKeeper has.</summary>
    public List<Stored> Znodes { get; } =
        [new(""), new("/zookeeper"), new("/zookeeper/config"), new("/zookeeper/quota")];

    /// <summary>The sessions of the snapshot. Each has a time-out of 30 s.</summary>
    public List<long> Sessions { get; } = [];

    /// <summary>Whether the snapshot has the ACL 1, with the scheme <c>custom</c> and a null id.</summary>
    public bool HasNullId { get; set; }

    public string Folder { get; } = Directory.CreateTempSubdirectory("coordination-zookeeper-").FullName;

    public string LogPath => Path.Combine(Folder, "log.1");

    public void Dispose()
    {
        _log.Dispose();
        Directory.Delete(Folder, recursive: true);
    }

    public void WriteSnapshot(long zxid = SnapshotZxid)
    {
        // A header with an id, the sessions, and the ACLs.
        List<byte> file = [.. "ZKSN"u8, .. Int32(2), .. Int64(-1), .. Int32(Sessions.Count)];
        foreach (long session in Sessions)
            file.AddRange([.. Int64(session), .. Int32(30_000)]);
        byte[] nullId = [.. Int32(1), .. Int64(1), .. Int32(1), .. Int32(1), .. Text("custom"), .. Int32(-1)];
        file.AddRange(HasNullId ? nullId : Int32(0));
        foreach (Stored znode in Znodes)
        {
            byte[] stat = [.. new byte[44], .. Int64(znode.Owner), .. Int64(znode.Pzxid)];
            file.AddRange([.. Text(znode.Path), .. Text(""), .. Int64(znode.Acl), .. stat]);
        }

        file.AddRange(Text("/"));
        file.AddRange([.. Int64(Adler32.Of([.. file])), .. Text("/")]);
        File.WriteAllBytes(Path.Combine(Folder, $"snapshot.{zxid:x}"), [.. file]);
    }

    /// <summary>Writes the log with the transactions so far.</summary>
    public void WriteLog() => File.WriteAllBytes(
        LogPath, [.. "ZKLG"u8, .. Int32(2), .. Int64(0), .. _log.ToArray(), .. new byte[PaddingBytes]]);

    /// <summary>Logs the creation of a persistent znode that everybody may read.</summary>
    public void Create(long zxid, string path) => Log(
        zxid,
        OpCode.Create,
        [.. Text(path), .. Text(""), .. Int32(1), .. Int32(1), .. Text("world"), .. Text("anyone"), 0, .. Int32(1)]);

    public void Delete(long zxid, string path) => Log(zxid, OpCode.Delete, Text(path));

    private static byte[] Text(string text) =>
        [.. Int32(Encoding.UTF8.GetByteCount(text)), .. Encoding.UTF8.GetBytes(text)];

    private static byte[] Int32(int value) => Int64(value)[sizeof(int)..];

    private static byte[] Int64(long value)
    {
        byte[] bytes = new byte[sizeof(long)];
        BinaryPrimitives.WriteInt64BigEndian(bytes, value);
        return bytes;
    }

    private void Log(long zxid, OpCode type, byte[] record)
    {
        // The header has the session, the xid, the zxid, the time and the type.
        byte[] all = [.. Int64(1), .. Int32(1), .. Int64(zxid), .. Int64(0), .. Int32((int)type), .. record];
        _log.Write([.. Int64(Adler32.Of(all)), .. Int32(all.Length), .. all, (byte)'B']);
        WriteLog();
    }

    /// <summary>A znode without data.</summary>
    internal sealed record Stored(string Path, long Acl = OpenAcl, long Owner = 0, long Pzxid = 0);
}
