using System.Globalization;
using System.Text;
using Coordination.Transports.Tcp.Server.FourLetterWords;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>
/// The metrics of <c>mntr</c> in Prometheus' text format, with the names that ZooKeeper's Prometheus provider uses; and
/// the memory metrics of the runtime, for which <c>mntr</c> has no names.
/// </summary>
internal sealed class PrometheusText(CoordinationServer server)
{
    private static readonly double[] Quantiles = [0.5, 0.9, 0.95, 0.99, 0.999];

    private readonly Lock _gate = new();
    private readonly Dictionary<string, RecentLatencies> _recent = [];

    public string Make()
    {
        var text = new StringBuilder();
        foreach (Metric metric in MonitorReport.Single(server).Concat(RuntimeMetrics.All()).Where(one => one.IsNumber))
        {
            // srst resets the metrics, so none is a counter.
            text.Append(
                CultureInfo.InvariantCulture, $"# TYPE {metric.Name} gauge\n{metric.Name} {metric.Value}\n");
        }

        lock (_gate) // Also while a histogram is read: a reading that is overtaken would look like a reset.
        {
            foreach (LatencyReport kind in LatencyReport.Kinds(server))
                AppendSummary(text, kind);
        }

        return text.ToString();
    }

    private void AppendSummary(StringBuilder text, LatencyReport kind)
    {
        if (!_recent.TryGetValue(kind.Name, out RecentLatencies? window))
            _recent[kind.Name] = window = new RecentLatencies(server.Options.TimeProvider);
        LatencyReport recent = kind with { Times = window.Take(kind.Times) };
        text.Append(CultureInfo.InvariantCulture, $"# TYPE {kind.Name} summary\n");
        foreach (double share in Quantiles)
        {
            text.Append(
                CultureInfo.InvariantCulture, $"{kind.Name}{{quantile=\"{share}\"}} {recent.Percentile(share)}\n");
        }

        text.Append(CultureInfo.InvariantCulture, $"{kind.Name}_sum {kind.Sum}\n{kind.Name}_count {kind.Count}\n");
    }
}
