using Coordination.Ensemble;
using Coordination.Transports;
using Coordination.Tree;
using Coordination.Tree.Commands;

namespace Coordination.Testing;

/// <summary>The ensemble of a simulation: one process in memory, or a cluster with one process per replica.</summary>
public sealed class SimulatedEnsemble
{
    private readonly IServers _servers;
    private readonly List<UInt128> _digests = []; // The digest of the tree after each command of _applied.
    private List<AppliedCommand> _applied = []; // The commands that were ordered when they were last applied.

    internal SimulatedEnsemble(IServers servers) => _servers = servers;

    /// <summary>
    /// The process of the ensemble; of a cluster, the current leader. Pause it to test clients against a silent server.
    /// If a leader is paused or crashes, the other replicas elect a new one.
    /// </summary>
    public SimulatedProcess Process => _servers.Leader;

    /// <summary>
    /// The processes of the replicas, in the order of their numbers. An ensemble in memory has one. When a replica
    /// crashes, a new process starts on its machine: within 10 s, or when a <see cref="FaultSchedule"/> says so.
    /// </summary>
    public IReadOnlyList<SimulatedProcess> Replicas => _servers.Processes;

    /// <summary>
    /// A transport to the ensemble without faults and delays; of a cluster, to its leader. Clients of simulated
    /// processes do not use it.
    /// </summary>
    public ITransport Transport => _servers.Transport;

    /// <summary>The zxid of the last write.</summary>
    public Zxid LastZxid => _servers.Ordered.LastZxid;

    /// <summary>The number of open sessions.</summary>
    public int SessionCount => _servers.Running.Count == 0 ? 0 : _servers.Running[0].SessionCount;

    /// <summary>The number of armed watches.</summary>
    public int WatchCount => _servers.Running.Sum(ensemble => ensemble.WatchCount);

    /// <summary>The tree settings of an ensemble in memory. Tests change them before the first command.</summary>
    internal TreeSettings Settings => ((InMemoryServer)_servers).Settings;

    /// <summary>The error of a command that could not be applied; null if there was none.</summary>
    internal Exception? Failure =>
        _servers.Running.Select(ensemble => ensemble.Failure).FirstOrDefault(failure => failure is not null);

    /// <summary>The sessions of the client processes.</summary>
    internal OpenSessions Sessions { get; } = new();

    /// <summary>Every command, in order.</summary>
    internal OrderedCommands Ordered => _servers.Ordered;

    /// <summary>The end of the last pause of any of the processes, in virtual time since the run began.</summary>
    internal long PausedUntilTicks => _servers.Processes.Max(process => process.PausedUntilTicks);

    /// <summary>The address of each server, for clients.</summary>
    internal IReadOnlyList<Func<ServerEnd>> Ends => _servers.Ends;

    /// <summary>Whether all processes serve clients.</summary>
    internal bool IsServing =>
        _servers.Running.Count == Replicas.Count && _servers.Running.All(ensemble => ensemble.Mode is not null);

    /// <summary>Whether all processes serve clients that write.</summary>
    internal bool TakesWrites => IsServing && _servers.Running.All(ensemble => !ensemble.IsReadOnly);

    /// <summary>Whether a replica counts commands of its own as pending.</summary>
    internal bool HasPendingCommands => _servers is SimulatedCluster { HasPendingCommands: true };

    /// <inheritdoc cref="IServers.IsComplete" />
    internal bool IsComplete => _servers.IsComplete;

    /// <summary>The zxid of the last write that every living process has applied.</summary>
    internal Zxid AppliedByAll => new(_servers.Running.Min(ensemble => ensemble.LastZxid.Value));

    /// <summary>The addresses for one client. Each client begins at another server.</summary>
    internal IReadOnlyList<Func<ServerEnd>> EndsFor(SimulatedProcess client)
    {
        int first = client.Number % Ends.Count;
        return [.. Ends.Skip(first), .. Ends.Take(first)];
    }

    /// <summary>The address of the current leader.</summary>
    internal ServerEnd FindLeader() => new(Transport, Process.TimeProvider, Process);

    /// <inheritdoc cref="IServers.Suffer" />
    internal void Suffer(ScheduledFault fault) => _servers.Suffer(fault);

    /// <summary>A tree as it was before the first command.</summary>
    internal ZnodeTree NewTree() => _servers.NewTree();

    /// <summary>Ends all faults of the servers.</summary>
    internal void StopFaults() => _servers.StopFaults();

    /// <summary>
    /// Applies all ordered commands to another tree. The result is what the ensemble should have answered.
    /// </summary>
    internal List<AppliedCommand> Apply()
    {
        if (_applied.Count != Ordered.Count)
            ApplyAll();
        return _applied;
    }

    /// <summary>
    /// Checks that every process has the tree that its commands produce. If all serve, one has applied all commands.
    /// </summary>
    internal void CheckTrees()
    {
        List<AppliedCommand> applied = Apply();
        foreach (CoordinationEnsemble ensemble in _servers.Running)
        {
            Zxid zxid = ensemble.LastZxid;
            int place = applied.PlaceOf(zxid);
            if (place >= 0 && _digests[place] != ensemble.Digest)
                throw new CheckFailedException($"The tree at {zxid} is not what its commands make.");
        }

        if (IsServing && !_servers.Running.Any(ensemble => ensemble.LastZxid == LastZxid))
            throw new CheckFailedException($"No replica has applied the last command, {LastZxid}.");
    }

    private void ApplyAll()
    {
        ZnodeTree tree = NewTree();
        _digests.Clear();
        _applied = new List<AppliedCommand>(Ordered.Count);
        foreach (Command command in Ordered)
        {
            var changes = new List<Change>();
            _applied.Add(new AppliedCommand(command, tree.Apply(command, changes), changes));
            _digests.Add(tree.Digest);
        }
    }
}
