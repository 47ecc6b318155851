using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The figures of <c>mntr</c> for all replicas of this process, for an application without a server. They are read only
/// when a listener asks.
/// </summary>
internal static class ReplicaMetrics
{
    /// <summary>The name of the meter: that of the package.</summary>
    private const string Name = "Coordination.Transports.Raft";

    private static readonly Meter Meter = new(Name);

    // The tags of each replica. Weak, so that a replica that has failed and is forgotten does not stay in memory.
    private static readonly ConditionalWeakTable<RunningReplica, KeyValuePair<string, object?>[]> Replicas = [];

    static ReplicaMetrics()
    {
        Figure("serving", "1 if the replica takes writes, else 0.");
        Figure("term", "The Raft term. It rises with each election.");
        Figure("leader", "The number of the leader; 0 if the replica knows none.");
        Figure("commit", "The index of the last entry that the replica knows to be committed.");
        Figure("stable", "The index of the last entry that is synced to the replica's disk.");
        Figure("applied", "The index of the last entry that is applied to the replica's tree.");
        Figure("feature_level", "The level of features that the directory needs. Upgrades of all members raise it.");
        Figure("quorum_size", "The number of members that vote.");
        Figure("learners", "On the leader: the other members that are connected.");
        Figure("synced_followers", "On the leader: the other voters that get new entries at once.");
        Figure("synced_observers", "On the leader: the connected members without a vote.");
        Figure("pending_syncs", "On the leader: the syncs that wait for an answer.");
    }

    public static void Add(RunningReplica replica, int id) => Replicas.Add(
        replica, [new("coordination.ensemble", replica.Ensemble.Name), new("coordination.raft.replica", id)]);

    public static void Remove(RunningReplica replica) => Replicas.Remove(replica);

    // The names that ZooKeeper does not have begin with "raft_" in mntr.
    private static void Figure(string name, string description)
    {
        string[] inMntr = [name, $"raft_{name}"];
        Meter.CreateObservableGauge($"coordination.raft.{name}", () => Observe(Find), unit: null, description);

        long? Find(RunningReplica replica) => replica.Ensemble.ReplicaFigures()
            .Where(figure => inMntr.Contains(figure.Key)).Select(static figure => (long?)figure.Value).FirstOrDefault();
    }

    private static IEnumerable<Measurement<long>> Observe(Func<RunningReplica, long?> read)
    {
        foreach ((RunningReplica replica, KeyValuePair<string, object?>[] tags) in Replicas)
        {
            if (read(replica) is { } value)
                yield return new Measurement<long>(value, tags);
        }
    }
}
