using Coordination.Testing;
using FsCheck;
using FsCheck.Fluent;

namespace Coordination.Simulation.Tests.Scripts;

/// <summary>Draws scripts, and shrinks them: faults, calls, replicas, and then numbers (RAFT.md §10.7).</summary>
internal static class ClusterScripts
{
    private const int MostCalls = 200;

    public static Arbitrary<ClusterScript> Of(IReadOnlyList<FaultKind> kinds)
    {
        var options = new FaultScheduleOptions
        {
            Kinds = kinds,
            MostFaults = 8,
            Processes = ClusterScript.Clients,
            Within = TimeSpan.FromMilliseconds(ClusterScript.LengthMs),
            LongestFault = TimeSpan.FromMilliseconds(ClusterScript.LengthMs),
        };
        Gen<ScriptedCall> call =
            from at in Gen.Choose(0, ClusterScript.LengthMs)
            from client in Gen.Choose(0, ClusterScript.Clients - 1)
            from kind in Gen.Elements(Enum.GetValues<CallKind>())
            from znode in Gen.Choose(0, ClusterScript.Znodes - 1)
            select new ScriptedCall(at, client, kind, znode);
        return Arb.From(
            from replicas in Gen.Elements(3, 5)
            from count in Gen.Choose(1, MostCalls)
            from calls in Gen.ArrayOf(call, count)
            from faults in FaultSchedules.Arbitrary(options).Generator
            select new ClusterScript(replicas, [.. calls.OrderBy(one => one.AtMs)], faults),
            Shrink);
    }

    public static IEnumerable<ClusterScript> Shrink(ClusterScript script) =>
        FaultScheduleShrinker.WithFewer(script.Faults).Select(faults => script with { Faults = faults })
            .Concat(FaultScheduleShrinker.WithFewer(script.Calls).Select(calls => script with { Calls = [.. calls] }))
            .Concat(script.Replicas > 3 ? [script with { Replicas = 3 }] : [])
            .Concat(FaultScheduleShrinker.WithSmaller(script.Faults).Select(faults => script with { Faults = faults }))
            .Concat(WithSmallerCall(script));

    private static IEnumerable<ClusterScript> WithSmallerCall(ClusterScript script) =>
        from one in script.Calls.Index()
        from smaller in (ScriptedCall[])
            [one.Item with { Client = 0 }, one.Item with { Znode = 0 }, one.Item with { Kind = CallKind.Create }]
        where smaller != one.Item
        select script with { Calls = [.. script.Calls.Select((call, index) => index == one.Index ? smaller : call)] };
}
