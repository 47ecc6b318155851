using System.Diagnostics;
using Coordination.Load.Generators;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Measures the longest time without an answered write for clients of the other members, when the leader is killed,
/// ended or stopped. Each turn has its own cluster.
/// </summary>
internal sealed class FailoverComparison(string name, Signal signal, double mostMs) : IComparison
{
    private const string Figure = "ms without a write";
    private const string Errors = "errors of clients";
    private const int TurnsPerRound = 3;
    private const int UsualTickMs = 50;
    private static readonly ServerKind[] Kinds = [ServerKind.OursCluster, ServerKind.ZooKeeperCluster];
    private static readonly Bar NoErrors = new(Errors, 0, IsMost: true) { IsAbsolute = true, IsForEveryRound = true };

    public string Name => name;

    public async Task<bool> RunAsync(ComparisonContext context)
    {
        Scoreboard? board = null;
        for (int turn = 0; turn < TurnsPerRound * context.Rounds; turn++)
        {
            foreach (ServerKind kind in Kinds)
            {
                await using LoadServer cluster = await LoadServer.StartAsync(kind, context.Servers);
                board ??= new Scoreboard(name, cluster.Name);
                await MeasureAsync(context, cluster, board);
            }
        }

        board?.Judge(new Bar(Figure, 1, IsMost: true), context.Report);
        bool isSmooth = signal != Signal.Terminate || board?.Judge(NoErrors, context.Report) == true;

        // Only time-outs show that a leader is stopped, so its bar goes with the heartbeat.
        double most = signal == Signal.Stop ? mostMs * (context.Servers.TickMs ?? UsualTickMs) / UsualTickMs : mostMs;
        var bar = new Bar(Figure, most, IsMost: true) { IsAbsolute = true };
        return board?.Judge(bar, context.Report) == true && isSmooth;
    }

    private async Task MeasureAsync(ComparisonContext context, LoadServer cluster, Scoreboard board)
    {
        // The cluster was in use, so the code of a write is compiled.
        var plan = new LoadPlan { Operation = LoadOperation.Set, Znodes = 10, WarmUp = context.WarmUp };
        await Generator.RunAsync(GeneratorKind.Raw, cluster, plan with { Connections = 6, Measured = context.WarmUp });

        using var probe = new WriteProbe([.. cluster.EndPoints.Skip(1)], plan.Znode(0));
        probe.WaitForAnswer(sentAfter: 0);
        long began = Stopwatch.GetTimestamp();
        Signals.Send(cluster.ProcessIds[0], signal);
        double passed = probe.LongestGap(began).TotalMilliseconds;
        context.Report.Say(
            FormattableString.Invariant($"{name}: {cluster.Name}: {passed:0} ms, {probe.Errors} errors"));
        board.Add(Figure, cluster.Name, passed);
        board.Add(Errors, cluster.Name, probe.Errors);
    }
}
