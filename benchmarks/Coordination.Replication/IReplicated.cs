namespace Coordination.Replication;

/// <summary>Three replicas in this process, each with its log on the disk.</summary>
internal interface IReplicated
{
    /// <summary>Replicates 100 bytes, and returns when they are committed.</summary>
    ValueTask ReplicateAsync();
}
