using Coordination.Load.Growth;
using Coordination.Load.Reporting;
using Coordination.Load.Servers;

namespace Coordination.Load.Commands;

/// <summary>
/// <c>growth</c>: prints one table of the processor time that our server spends on an operation, while it holds more
/// and more znodes, sessions or watches.
/// </summary>
internal static class GrowthCommand
{
    // The sizes grow at least a thousandfold. Misses of the processor's caches make an operation a few times dearer,
    // and a walk over all that the server holds makes it hundreds of times dearer.
    private const double MostGrowth = 10;
    private const int WarmUps = 3;

    public static async Task<int> RunAsync(Flags flags)
    {
        TimeSpan measured = flags.Seconds("--seconds", 0.4);
        int columns = Math.Max(1, flags.Number("--columns", int.MaxValue));
        flags.RejectUnknown();

        var report = new Report(Console.Out);
        bool isMet = true;
        IGrowing[] all =
        [
            new GrowingZnodes("znodes, 1,000 per parent", perParent: 1_000),
            new GrowingZnodes("znodes of one parent", perParent: int.MaxValue),
            new GrowingSessions(),
            new GrowingWatches(),
        ];
        report.Say("µs of the server's processor");
        foreach (IGrowing growing in all)
        {
            await using LoadServer server = await LoadServer.StartAsync(ServerKind.Ours, new ServerOptions());
            using (growing)
            {
                var meter = new CostMeter(server.ProcessIds[0], measured);
                for (int i = 0; i < WarmUps; i++)
                    growing.Measure(server.EndPoint, growing.Sizes[0], meter);
                double[][] costs =
                    [.. growing.Sizes.Take(columns).Select(size => growing.Measure(server.EndPoint, size, meter))];
                isMet &= Print(growing, costs, report);
            }
        }

        return isMet ? 0 : 1;
    }

    private static bool Print(IGrowing growing, double[][] costs, Report report)
    {
        string sizes = string.Concat(growing.Sizes.Take(costs.Length).Select(size => $"{size,11:N0}"));
        report.Say($"{growing.Name,-38}{sizes}   last ÷ least");
        bool isMet = true;
        foreach ((int row, string operation) in growing.Operations.Index())
        {
            double growth = costs[^1][row] / costs.Min(column => column[row]);
            bool isTooMuch = growth > MostGrowth;
            string cells = string.Concat(costs.Select(column => $"{column[row],11:N2}"));
            report.Say($"  {operation,-36}{cells}{growth,15:N2}{(isTooMuch ? " GROWS" : "")}");
            isMet &= !isTooMuch;
        }

        return isMet;
    }
}
