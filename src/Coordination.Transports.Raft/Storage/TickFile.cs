using System.Globalization;
using System.Text;

namespace Coordination.Transports.Raft.Storage;

/// <summary>The file with the tick of a member's last start. It has one line, such as <c>format 1: 50 ms</c>.</summary>
internal static class TickFile
{
    public const string Name = "tick";

    private const int MostBytes = 64;

    /// <summary>Returns the tick in milliseconds; null if there is no file.</summary>
    public static ushort? Read(IStorage storage)
    {
        using IStorageFile? file = storage.Open(Name);
        if (file is null)
            return null;
        byte[] bytes = new byte[MostBytes];
        string[] words = Encoding.ASCII.GetString(bytes, 0, file.Read(0, bytes)).TrimEnd().Split(' ');
        return words is ["format", "1:", string number, "ms"]
            && ushort.TryParse(number, CultureInfo.InvariantCulture, out ushort tickMs)
            && RaftReplicaOptions.IsTick(TimeSpan.FromMilliseconds(tickMs))
            ? tickMs
            : throw new StorageException(StorageFault.Damaged,
                $"{storage.Locate(Name)} is damaged at offset 0, or was written by a later version. You can delete it "
                + "if no running member has a longer tick.");
    }

    /// <summary>Replaces the file. It is durable when this returns.</summary>
    public static void Write(IStorage storage, ushort tickMs) =>
        storage.Replace(Name, Encoding.ASCII.GetBytes($"format 1: {tickMs} ms\n"));
}
