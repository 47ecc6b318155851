using System.Buffers;
using Coordination.Tree;
using Coordination.Tree.Snapshots;

namespace Coordination.Tests.Tree.Snapshots;

/// <summary>Writes snapshots to memory, and reads them from there.</summary>
internal static class SnapshotBytes
{
    public static object FiguresOf(ZnodeTree tree) => (
        (tree.Digest, tree.LastZxid, tree.LastTimeMs, tree.Settings),
        (tree.ZnodeCount, tree.EphemeralCount, tree.ContentBytes, tree.SessionCount));

    public static byte[] Write(TreeImage image)
    {
        var written = new ArrayBufferWriter<byte>();
        var writer = new SnapshotWriter(image);
        while (writer.TryWriteChunk(written))
        {
        }

        return written.WrittenSpan.ToArray();
    }

    public static ZnodeTree Read(byte[] written, int pieceBytes = 4096)
    {
        var reader = new SnapshotReader();
        foreach (byte[] piece in written.Chunk(pieceBytes))
            Assert.True(reader.TryRead(piece), reader.Fault?.Reason);
        Assert.True(reader.TryFinish(out ZnodeTree? tree, out SnapshotFault? fault), fault?.Reason);
        return tree;
    }

    public static byte[] Chunk(byte[] payload) =>
    [
        .. BitConverter.GetBytes(payload.Length),
        .. BitConverter.GetBytes(SnapshotFormat.Crc32C(payload)),
        .. payload,
    ];
}
