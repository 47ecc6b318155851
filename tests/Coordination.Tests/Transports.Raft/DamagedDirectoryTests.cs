using Coordination.Testing;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft;

/// <summary>A directory on the machine's disk, with two snapshots and a log, in which a byte has changed.</summary>
public sealed class DamagedDirectoryTests : IAsyncLifetime
{
    private readonly string _root = Directory.CreateTempSubdirectory("coordination-damaged-").FullName;
    private int _znodes;
    private UInt128 _digest;

    private string Sound => Path.Combine(_root, "sound");

    public async ValueTask InitializeAsync()
    {
        var options = new RaftReplicaOptions { Directory = Sound, Snapshots = new SnapshotPolicy(Entries: 20) };
        await using RaftReplica replica = RaftReplica.Start(options);
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport))
        {
            for (int i = 0; i < 50 || SnapshotsOf(Sound).Length < 2; i++)
                await client.CreateAsync($"/{i}");
        }

        (_znodes, _digest) = (replica.Ensemble.ZnodeCount, replica.Ensemble.Digest);
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(_root, recursive: true);
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_damaged_snapshot_is_left_out_for_the_one_before_it()
    {
        string newest = SnapshotsOf(Sound).Order(StringComparer.Ordinal).Last();
        Change(newest, static _ => ^100);
        var log = new RecordingLogger();

        await using RaftReplica replica =
            RaftReplica.Start(new RaftReplicaOptions { Directory = Sound, LoggerFactory = log });

        Assert.Equal(_znodes, replica.Ensemble.ZnodeCount);
        string fault = $"{newest} is damaged: at offset";
        Assert.Contains(log.Lines, line => line.Text.Contains(fault, StringComparison.Ordinal));
    }

    [Fact]
    public void The_refusal_of_a_directory_that_has_lost_files_says_what_to_do()
    {
        foreach (string segment in Directory.GetFiles(Path.Combine(Sound, "log")))
            File.Delete(segment);

        IOException refused = Assert.ThrowsAny<IOException>(() => RaftReplica.Start(new() { Directory = Sound }));

        Assert.EndsWith("restore a backup into another directory.", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task On_request_either_snapshot_is_refused_until_the_file_is_moved_away(bool isNewest)
    {
        string damaged = SnapshotsOf(Sound).Order(StringComparer.Ordinal).ElementAt(isNewest ? ^1 : ^2);
        Change(damaged, static _ => ^100);
        var options = new RaftReplicaOptions { Directory = Sound, RefuseDamagedSnapshot = true };

        for (int start = 0; start < 2; start++)
        {
            IOException refused = Assert.ThrowsAny<IOException>(() => RaftReplica.Start(options));
            Assert.Contains($"{damaged} is damaged: at offset", refused.Message, StringComparison.Ordinal);
        }

        File.Move(damaged, Path.Combine(_root, "moved"));
        await using RaftReplica replica = RaftReplica.Start(options);

        Assert.Equal(_znodes, replica.Ensemble.ZnodeCount);
    }

    [Theory, InlineData(false), InlineData(true)]
    public async Task A_copy_whose_snapshot_is_ahead_of_its_log_is_refused_and_can_be_salvaged(bool namesItself)
    {
        string[] names = [.. Directory.GetFiles(Sound, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(Sound, file))];
        string copy = Copy(names, Path.Combine(_root, "copy"));
        var options = new RaftReplicaOptions { Directory = Sound, Snapshots = new SnapshotPolicy(Entries: 20) };
        string[] earlier = SnapshotsOf(Sound);
        await using (RaftReplica replica = RaftReplica.Start(options))
        await using (CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport))
        {
            for (int i = 0; SnapshotsOf(Sound).Intersect(earlier).Any(); i++)
                await client.CreateAsync($"/later-{i}");
        }

        string newest = Path.GetRelativePath(Sound, SnapshotsOf(Sound).Order(StringComparer.Ordinal).Last());
        Copy([newest], copy);
        var ofCopy = new RaftReplicaOptions { Directory = copy, Peers = namesItself ? LoopbackMembers.Make(1) : [] };

        IOException refused = Assert.ThrowsAny<IOException>(() => RaftReplica.Start(ofCopy));

        Assert.StartsWith($"{Path.Combine(copy, newest)} has writes", refused.Message, StringComparison.Ordinal);
        RaftReplica.SalvageReplicas(Path.Combine(_root, "salvaged"), copy);
        await using RaftReplica salvaged = RaftReplica.Start(new() { Directory = Path.Combine(_root, "salvaged") });
        Assert.True(salvaged.Ensemble.ZnodeCount > _znodes);
    }

    [Fact]
    public async Task After_a_change_of_any_file_a_start_names_it_or_has_the_same_state()
    {
        TestScale.SkipIfQuick();
        var random = new SeededRandom(FreshSeeds.OfCommit);
        string[] names =
        [
            .. Directory.GetFiles(Sound, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetRelativePath(Sound, file))
                .Where(static name => Path.GetFileName(name) is not ("lock" or "next"))
                .Where(static name => Path.GetExtension(name) != SpareFiles.Extension)
                .Order(StringComparer.Ordinal),
        ];
        for (int i = 0; i < names.Length * TestScale.Factor; i++)
        {
            string copy = Copy(names, Path.Combine(_root, $"{i}"));
            string changed = Path.Combine(copy, names[i % names.Length]);
            Change(changed, written => random.Next(written));
            try
            {
                await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions { Directory = copy });
                Assert.Equal((_znodes, _digest), (replica.Ensemble.ZnodeCount, replica.Ensemble.Digest));
            }
            catch (IOException refused)
            {
                Assert.Contains(changed, refused.Message, StringComparison.Ordinal);
            }

            Directory.Delete(copy, recursive: true);
        }
    }

    private static string[] SnapshotsOf(string directory) =>
        Directory.GetFiles(Path.Combine(directory, "snap"), "*.snap");

    /// <param name="file">The file.</param>
    /// <param name="choose">Chooses the byte, given the length of the file without the zeros at its end.</param>
    private static void Change(string file, Func<int, Index> choose)
    {
        byte[] bytes = File.ReadAllBytes(file);
        bytes[choose(bytes.AsSpan().TrimEnd((byte)0).Length)] ^= 0x55;
        File.WriteAllBytes(file, bytes);
    }

    private string Copy(string[] names, string copy)
    {
        foreach (string name in names)
        {
            var target = new FileInfo(Path.Combine(copy, name));
            target.Directory?.Create();
            File.Copy(Path.Combine(Sound, name), target.FullName);
        }

        return copy;
    }
}
