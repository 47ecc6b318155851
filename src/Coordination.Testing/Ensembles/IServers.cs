using Coordination.Ensemble;
using Coordination.Transports;
using Coordination.Tree;

namespace Coordination.Testing;

/// <summary>The servers of a <see cref="SimulatedEnsemble"/>: one process, or the replicas of a cluster.</summary>
internal interface IServers
{
    /// <summary>The processes, in the order of their numbers.</summary>
    IReadOnlyList<SimulatedProcess> Processes { get; }

    /// <summary>The leader. While there is none: the process that has applied the most.</summary>
    SimulatedProcess Leader { get; }

    /// <summary>The ensembles of the living processes, the leader's first.</summary>
    IReadOnlyList<CoordinationEnsemble> Running { get; }

    /// <summary>Whether all processes run, and no member is being replaced.</summary>
    bool IsComplete { get; }

    /// <summary>Every command, in order.</summary>
    OrderedCommands Ordered { get; }

    /// <summary>A transport to the leader, without faults.</summary>
    ITransport Transport { get; }

    /// <summary>The address of each server, for clients.</summary>
    IReadOnlyList<Func<ServerEnd>> Ends { get; }

    /// <summary>The tree before the first command.</summary>
    ZnodeTree NewTree();

    /// <summary>Applies a scheduled fault to one of several replicas.</summary>
    void Suffer(ScheduledFault fault);

    /// <summary>Ends all faults.</summary>
    void StopFaults();
}
