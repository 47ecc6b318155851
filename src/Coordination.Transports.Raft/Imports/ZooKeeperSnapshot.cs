using System.IO.Compression;
using System.Security.Cryptography;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Transports.Raft.Imports;

/// <summary>
/// Reads a snapshot of ZooKeeper (<c>FileSnap.java</c>): a header, the sessions, the ACLs with their numbers, the
/// znodes with parents before children, and the checksum of all this. Later versions of ZooKeeper append data that the
/// tree does not need.
/// </summary>
internal static class ZooKeeperSnapshot
{
    private const int Magic = 0x5a4b534e; // "ZKSN"
    private const int Version = 2;
    private const long OpenAcl = -1;
    private const int TailBytes = 4096;
    private const string End = "/";

    // ZooKeeper writes these bytes after each checksum, to recognize complete snapshots quickly.
    private static ReadOnlySpan<byte> EndBytes => "\0\0\0\u0001/"u8;

    /// <exception cref="StorageException">The snapshot is incomplete or damaged.</exception>
    public static ImportedTree Read(string path)
    {
        using FileStream file = File.OpenRead(path);
        byte[] tail = ReadTail(file);
        Stream source = DecompressorOf(Path.GetExtension(path).TrimStart('.'))?.Invoke(file) ?? file;
        if (source == file && !tail.AsSpan().EndsWith(EndBytes))
            throw new StorageException(StorageFault.Damaged, $"{path} is damaged: it ends at offset {file.Length}.");

        // The seed for the hashes of paths. All replicas that import these files get the same one, and clients do not
        // know it.
        var tree = new ImportedTree(BitConverter.ToUInt64(SHA256.HashData(tail)));
        using var input = new JuteInput(source, path);
        if (input.Int32() != Magic || input.Int32() != Version)
            throw input.Damaged("differs from a snapshot of version 2 before the byte");
        input.Int64(); // The dbid, which is always -1.

        for (int sessions = input.Int32(); sessions > 0; sessions--)
            tree.OpenSession(input.Int64(), input.Int32());
        ReadZnodes(input, tree, ReadAcls(input, tree));

        uint checksum = input.Checksum;
        if (input.Int64() != checksum)
            throw input.Damaged("does not match the checksum that ends");
        return tree.TryEndSnapshot() ? tree : throw input.Damaged("lacks /zookeeper/quota, and ends");
    }

    /// <summary>Whether the ending of a file's name, without its dot, names a known compression.</summary>
    public static bool IsCompression(string ending) => DecompressorOf(ending) is not null;

    private static Func<Stream, Stream>? DecompressorOf(string ending) => ending switch
    {
        "gz" => static file => new GZipStream(file, CompressionMode.Decompress),
        "snappy" => static file => new SnappyInput(file),
        _ => null,
    };

    private static byte[] ReadTail(FileStream file)
    {
        byte[] tail = new byte[(int)Math.Min(TailBytes, file.Length)];
        file.Position = file.Length - tail.Length;
        file.ReadExactly(tail);
        file.Position = 0;
        return tail;
    }

    private static Dictionary<long, int> ReadAcls(JuteInput input, ImportedTree tree)
    {
        var numbers = new Dictionary<long, int> { [OpenAcl] = tree.Intern(Acl.Open) };
        for (int left = input.Int32(); left > 0; left--)
        {
            long number = input.Int64();
            var acl = new List<Acl>();
            for (int entries = input.Int32(); entries > 0; entries--)
                acl.Add(new Acl((Permissions)input.Int32(), new AuthId(input.Text(), input.TextOrNull() ?? "")));
            numbers[number] = tree.Intern(acl);
        }

        return numbers;
    }

    private static void ReadZnodes(JuteInput input, ImportedTree tree, Dictionary<long, int> acls)
    {
        for (string path; (path = input.Text()) != End;)
        {
            byte[] data = input.Buffer(out bool isNull).ToArray();
            if (!acls.TryGetValue(input.Int64(), out int acl))
                acl = tree.InternMissing(path);
            if (!tree.TryAdd(path, new ZnodeContent(data, isNull), acl, PersistedStat.Read(input)))
                throw input.Damaged($"has the invalid or misplaced znode {path}, which ends");
        }
    }
}
