using Coordination.Testing;
using Coordination.Transports.Raft.Storage;
using static Coordination.Tests.Transports.Raft.Storage.StorageWorld;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>The damage of <see cref="DamageTests"/>, in files of the operating system.</summary>
public sealed class DamagedFilesTests : IDisposable
{
    // Each opening syncs several times, which costs nothing on a file system in memory.
    private const string InMemory = "/dev/shm";

    private static readonly int ByteStep = TestScale.Factor >= 10 ? 1 : 101;

    private readonly string _folder = Directory.CreateDirectory(Path.Combine(
        Directory.Exists(InMemory) ? InMemory : Path.GetTempPath(), $"coordination-{Guid.NewGuid():N}")).FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void After_a_change_of_any_byte_a_log_is_whole_or_refused()
    {
        SimulatedDisk whole = DamagedLog.Fill(SegmentBytes, writes: 12, entryBytes: 400);
        string expected = Describe(DamagedLog.Open(whole.Copy()));
        var random = new SeededRandom(1);
        var outcomes = new HashSet<string?>();

        foreach ((string name, SimulatedFile file) in whole.Files)
        {
            for (int offset = 0; offset < file.Bytes.Length; offset += ByteStep)
            {
                SimulatedDisk damaged = whole.Copy();
                damaged.Files[name].Bytes[offset] ^= (byte)random.Next(1, 256);
                Save(damaged);
                string? found = OpenOrRefuse();
                Assert.True(found is null || found == expected, $"A change of {name} at {offset} leaves {found}.");
                outcomes.Add(found);
            }
        }

        Assert.Equal([null, expected], outcomes.Order());
    }

    private void Save(SimulatedDisk disk)
    {
        Directory.Delete(_folder, recursive: true);
        Directory.CreateDirectory(Path.Combine(_folder, SegmentName.Directory));
        foreach ((string name, SimulatedFile file) in disk.Files)
            File.WriteAllBytes(Path.Combine(_folder, name), file.Bytes);
    }

    private string? OpenOrRefuse()
    {
        try
        {
            using DataDirectory directory = OpenMember(new DiskStorage(_folder));
            using (WriteAheadLog.Open(directory, out RecoveredLog recovered))
                return Describe(recovered);
        }
        catch (StorageException error)
            when (error.Fault is StorageFault.Damaged or StorageFault.Foreign or StorageFault.TooNew)
        {
            Assert.StartsWith(_folder, error.Message);
            return null;
        }
    }
}
