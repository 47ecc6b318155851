using System.Globalization;
using Coordination.Ensemble.Internal;

namespace Coordination.Transports.Tcp.Server.FourLetterWords;

/// <summary>
/// How long requests took, or writes to the log, by ZooKeeper's names (<c>AvgMinMaxPercentileCounter</c>) and in
/// milliseconds as there.
/// </summary>
/// <param name="Name">The kind.</param>
/// <param name="Times">Their times, in timestamps of the server's clock.</param>
/// <param name="Server">The server, which has that clock.</param>
internal sealed record LatencyReport(string Name, LatencySummary Times, CoordinationServer Server)
{
    public long Count => Times.Count;

    /// <summary>Their sum, with decimals, because most take less than a millisecond.</summary>
    public string Sum => Milliseconds(Times.Sum);

    public static IEnumerable<LatencyReport> Kinds(CoordinationServer server)
    {
        yield return new("readlatency", server.Counters.Reads.Read(), server);
        yield return new("updatelatency", server.Counters.Updates.Read(), server);
        if (server.Ensemble.Places is { } places)
            yield return new("fsynctime", places.Writes.Read(), server);
    }

    public string Percentile(double share) => Milliseconds(Times.Percentile(share));

    /// <summary>The metrics for <c>mntr</c>. All but the mean are whole numbers there, as its readers expect.</summary>
    public IEnumerable<Metric> Metrics() =>
    [
        Number("avg", Milliseconds(Times.Mean)),
        Number("min", Whole(Times.Least)),
        Number("max", Whole(Times.Most)),
        Number("cnt", Count.ToString(CultureInfo.InvariantCulture)),
        Number("sum", Whole(Times.Sum)),
        Number("p50", Whole(Times.Percentile(0.5))),
        Number("p95", Whole(Times.Percentile(0.95))),
        Number("p99", Whole(Times.Percentile(0.99))),
        Number("p999", Whole(Times.Percentile(0.999))),
    ];

    private Metric Number(string part, string value) => new($"{part}_{Name}", value, IsNumber: true);

    private string Whole(double timestamps) =>
        ((long)ServerReports.Milliseconds(Server, timestamps)).ToString(CultureInfo.InvariantCulture);

    private string Milliseconds(double timestamps) =>
        ServerReports.Milliseconds(Server, timestamps).ToString("0.0###", CultureInfo.InvariantCulture);
}
