using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft;

/// <summary>An operator changes the files of a running replica, whose writes need no new file for long.</summary>
public sealed class DisplacedLogTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("coordination-displaced-").FullName;

    public DisplacedLogTests()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
    }

    private string Data => Path.Combine(_folder, "data");

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory, InlineData("move"), InlineData("delete"), InlineData("replace")]
    public async Task The_replica_fails_and_does_not_call_its_writes_safe(string mistake)
    {
        using var log = new RecordingLogger();
        await using RaftReplica replica = RaftReplica.Start(new() { Directory = Data, LoggerFactory = log });
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
        string segment = Directory.GetFiles(Path.Combine(Data, "log"), $"*{SegmentName.Extension}").Single();

        Make(mistake, segment);
        await Assert.ThrowsAsync<OutcomeUnknownException>(async () =>
        {
            while (true)
                await client.SetAsync("/", default);
        });

        await log.WaitForAsync(EventIds.ReplicaFailed);
        string said = log.Lines.Single(line => line.Id == EventIds.ReplicaFailed).Text;
        Assert.Contains("may lack answered writes", said, StringComparison.Ordinal);
        Assert.EndsWith($"{segment} was moved, deleted or replaced while the replica ran.", said);
    }

    private void Make(string mistake, string segment)
    {
        if (mistake == "move")
        {
            Directory.Move(Data, $"{Data}.old");
            return;
        }

        File.Delete(segment);
        if (mistake == "replace")
            File.WriteAllBytes(segment, []);
    }
}
