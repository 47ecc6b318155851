namespace Coordination.Simulation.Tests.Scripts;

/// <summary>One call of a <see cref="ClusterScript"/>.</summary>
/// <param name="AtMs">When it begins, unless the earlier calls of its client take longer.</param>
/// <param name="Client">The number of the client, from 0.</param>
/// <param name="Kind">What it does.</param>
/// <param name="Znode">The number of the znode, from 0.</param>
internal readonly record struct ScriptedCall(int AtMs, int Client, CallKind Kind, int Znode)
{
    /// <summary>The call as a C# expression.</summary>
    public override string ToString() => $"new({AtMs}, {Client}, {nameof(CallKind)}.{Kind}, {Znode})";
}
