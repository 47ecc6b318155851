using System.Globalization;
using System.Text.Json;

namespace Coordination.Load.Reporting;

/// <summary>
/// The figures of one comparison, round by round. The verdict compares the median of each contestant with ours.
/// </summary>
/// <param name="comparison">The comparison's name.</param>
/// <param name="ours">The contestant that is compared with the others.</param>
/// <param name="best">A contestant that shows the highest possible figure; null for none. Only a bar that names it is
/// set against it.</param>
internal sealed class Scoreboard(string comparison, string ours, string? best = null)
{
    private readonly Dictionary<(string Figure, string Contestant), List<double>> _values = [];

    public void Add(string figure, string contestant, double value)
    {
        if (!_values.TryGetValue((figure, contestant), out List<double>? values))
            _values[(figure, contestant)] = values = [];
        values.Add(value);
    }

    /// <summary>Prints our figure beside each other's.</summary>
    /// <returns>Whether the required ratio is met with every other contestant.</returns>
    public bool Judge(Bar bar, Report report)
    {
        bool isMet = true;
        List<double> own = _values[(bar.Figure, ours)];
        if (bar is { IsAbsolute: true, IsForEveryRound: true })
            return JudgeAlone(bar, bar.IsMost ? own.Max() : own.Min(), report);
        if (bar.IsAbsolute)
            return JudgeAlone(bar, Median(own), report);
        foreach (((string figure, string other), List<double> theirs) in _values)
        {
            bool isRival = bar.With is null ? other != ours && other != best : other == bar.With;
            if (figure != bar.Figure || !isRival)
                continue;
            double ratio = Median(own) / Median(theirs);
            isMet &= bar.IsMetBy(ratio);
            Print(bar, own, other, theirs, ratio, report);
        }

        return isMet;
    }

    /// <summary>Prints our figure as a share of another's. There is no bar for it.</summary>
    public void ShowShare(string figure, string other, Report report)
    {
        List<double> own = _values[(figure, ours)];
        List<double> theirs = _values[(figure, other)];
        if (Median(theirs) == 0)
            return; // Too short a run for the kernel's clock of processor time.

        string figures = $"{comparison}: {figure}: {ours} {Show(own)}, {other} {Show(theirs)}";
        report.Say(FormattableString.Invariant($"{figures}: share {Median(own) / Median(theirs):0.00}"));
        report.Json(json => Write(json, figure, own, other, theirs));
    }

    private bool JudgeAlone(Bar bar, double own, Report report)
    {
        string verdict = bar.IsMetBy(own) ? "met" : "MISSED";
        string sign = bar.IsMost ? "≤" : "≥";
        report.Say(FormattableString.Invariant(
            $"{comparison}: {bar.Figure}: {ours} {own:0.##} (bar {sign} {bar.Ratio:0.##}: {verdict})"));
        return bar.IsMetBy(own);
    }

    private void Print(
        Bar bar, List<double> own, string other, List<double> theirs, double ratio, Report report)
    {
        string sign = bar.IsMost ? "≤" : "≥";
        string verdict = bar.IsMetBy(ratio) ? "met" : "MISSED";
        if (best is not null && other != best)
        {
            double reachable = Median(_values[(bar.Figure, best)]) / Median(theirs);
            verdict += FormattableString.Invariant($"; {best}: {reachable:0.00}");
        }

        string figures = $"{comparison}: {bar.Figure}: {ours} {Show(own)}, {other} {Show(theirs)}";
        report.Say(FormattableString.Invariant(
            $"{figures}: ratio {ratio:0.00} (bar {sign} {bar.Ratio:0.##}: {verdict})"));
        report.Json(json =>
        {
            Write(json, bar.Figure, own, other, theirs);
            json.WriteNumber("bar", bar.Ratio);
            json.WriteBoolean("isMet", bar.IsMetBy(ratio));
        });
    }

    private void Write(Utf8JsonWriter json, string figure, List<double> own, string other, List<double> theirs)
    {
        json.WriteString("comparison", comparison);
        json.WriteString("figure", figure);
        json.WriteString("with", other);
        json.WriteNumber("ours", Median(own));
        json.WriteNumber("theirs", Median(theirs));
        json.WriteNumber("rounds", own.Count);
        if (Median(theirs) != 0) // JSON has no number for a division by zero.
            json.WriteNumber("ratio", Math.Round(Median(own) / Median(theirs), 3));
    }

    private static string Show(List<double> values) => string.Format(
        CultureInfo.InvariantCulture,
        values.Count > 1 ? "{0:N0} [{1:N0}..{2:N0}]" : "{0:N0}", Median(values), values.Min(), values.Max());

    private static double Median(List<double> values)
    {
        double[] sorted = [.. values.Order()];
        int middle = sorted.Length / 2;
        return sorted.Length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
