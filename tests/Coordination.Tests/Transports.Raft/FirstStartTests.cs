using System.Net.Sockets;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Transports.Raft;

public sealed class FirstStartTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-first-").FullName;
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_start_at_the_address_of_another_member_leaves_the_directory_to_the_right_number()
    {
        await using RaftReplica first = Start("first", id: 1);

        Assert.Throws<SocketException>(() => Start("second", id: 1));

        await using RaftReplica second = Start("second", id: 2);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(second.Transport);
        Assert.Equal(_members, second.Members);
    }

    [Fact]
    public void A_start_with_a_wrong_option_of_the_ensemble_leaves_the_directory_empty()
    {
        var options = new RaftReplicaOptions { Directory = _directory, MaxSessionTimeout = TimeSpan.FromDays(60) };

        Assert.Throws<OptionsValidationException>(() => RaftReplica.Start(options));

        Assert.Empty(Directory.GetFileSystemEntries(_directory));
    }

    /// <summary>In another working directory, the same options would begin with an empty tree.</summary>
    [Fact]
    public async Task Only_the_first_start_names_the_whole_path_of_its_directory()
    {
        using var log = new RecordingLogger();
        string relative = Path.GetRelativePath(Environment.CurrentDirectory, _directory);
        var options = new RaftReplicaOptions { Directory = relative, LoggerFactory = log };

        await RaftReplica.Start(options).DisposeAsync();
        await log.WaitForAsync(EventIds.NewDirectory);
        RealReplica.Announce(options, new DiskStorage(relative), log);

        Assert.StartsWith(
            $"Replica 1 starts for the first time in {_directory}",
            Assert.Single(log.Lines, line => line.Id == EventIds.NewDirectory).Text,
            StringComparison.Ordinal);
    }

    [Theory, InlineData(2, true, 1), InlineData(2, false, 0), InlineData(0, true, 0)]
    public void A_member_warns_of_a_clock_that_needs_the_thread_pool(int members, bool isOwnClock, int warnings)
    {
        using var log = new RecordingLogger();
        var options = new RaftReplicaOptions { Peers = _members[..members] };
        options.TimeProvider = isOwnClock ? new OfficeTime() : options.TimeProvider;

        RealReplica.Announce(options, new DiskStorage(_directory), log);

        Assert.Equal(warnings, log.Lines.Count(line => line.Id == EventIds.TicksNeedPool));
    }

    private RaftReplica Start(string name, byte id) => RaftReplica.Start(
        new RaftReplicaOptions { Directory = Path.Combine(_directory, name), Replica = id, Peers = _members });

    private sealed class OfficeTime : TimeProvider
    {
        public override TimeZoneInfo LocalTimeZone => TimeZoneInfo.Utc;
    }
}
