using System.Diagnostics.Metrics;
using Coordination.Transports.Raft;

namespace Coordination.Tests.Transports.Raft;

/// <summary>What an application without a server can monitor.</summary>
public sealed class ReplicaMetricsTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("coordination-measured-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task A_leader_has_an_instrument_for_each_figure_of_mntr_until_it_is_disposed()
    {
        await using (RaftReplica replica = Start(id: 1, peers: []))
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
            await client.CreateAsync("/a");

            Dictionary<string, long> figures = Measure(id: 1);

            IEnumerable<string> ofMntr = replica.Ensemble.ReplicaFigures()
                .Select(figure => figure.Key.Replace("raft_", "", StringComparison.Ordinal));
            Assert.Equal(ofMntr.Order(), figures.Keys.Order());
            Assert.Equal((1, 1, 1), (figures["serving"], figures["leader"], figures["quorum_size"]));
            Assert.InRange(figures["commit"], 2, figures["stable"]);
        }

        Assert.Empty(Measure(id: 1));
    }

    [Fact]
    public async Task A_replica_that_waits_for_its_cluster_says_that_it_does_not_serve()
    {
        await using RaftReplica replica = Start(id: 2, LoopbackMembers.Make(3));

        Assert.Equal(new KeyValuePair<string, long>("serving", 0), Assert.Single(Measure(id: 2)));
    }

    [Fact]
    public async Task A_replica_that_has_failed_says_that_it_does_not_serve()
    {
        await using RaftReplica replica = Start(id: 1, peers: []);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);

        replica.Ensemble.Fail(new IOException("The disk has failed."));

        Assert.Equal(0, Measure(id: 1)["serving"]);
    }

    [Fact]
    public async Task A_member_without_a_vote_has_no_figures_of_a_leader()
    {
        RaftPeer[] peers = LoopbackMembers.Make(2);
        peers[1] = peers[1] with { IsObserver = true };
        await using RaftReplica leader = Start(id: 1, peers);
        await using RaftReplica observer = Start(id: 2, peers);
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(observer.Transport);
        await client.CreateAsync("/a");

        Dictionary<string, long> figures = Measure(id: 2);

        Assert.Equal(1, figures["quorum_size"]);
        Assert.DoesNotContain("synced_followers", figures);
    }

    private RaftReplica Start(byte id, RaftPeer[] peers) => RaftReplica.Start(new RaftReplicaOptions
    {
        Name = _directory,
        Replica = id,
        Peers = peers,
        Directory = Path.Combine(_directory, $"{id}"),
    });

    private Dictionary<string, long> Measure(int id)
    {
        var figures = new Dictionary<string, long>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, self) =>
        {
            if (instrument.Meter.Name == "Coordination.Transports.Raft")
                self.EnableMeasurementEvents(instrument);
        };
        listener.SetMeasurementEventCallback<long>((instrument, value, tags, _) =>
        {
            if (tags.ToArray().SequenceEqual(
                [new("coordination.ensemble", _directory), new("coordination.raft.replica", id)]))
                figures.Add(instrument.Name["coordination.raft.".Length..], value);
        });
        listener.Start();
        listener.RecordObservableInstruments();
        return figures;
    }
}
