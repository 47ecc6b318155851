namespace Coordination.Simulation.Tests.Scripts;

/// <summary>What a <see cref="ScriptedCall"/> does with its znode.</summary>
internal enum CallKind
{
    Create,
    Set,
    Delete,
    LinearizableGet,
}
