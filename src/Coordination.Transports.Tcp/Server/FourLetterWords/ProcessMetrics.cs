using System.Globalization;

namespace Coordination.Transports.Tcp.Server.FourLetterWords;

/// <summary>The resources that the process uses, if the operating system reports them: Linux does.</summary>
internal static class ProcessMetrics
{
    public static IEnumerable<Metric> All()
    {
        if (!OperatingSystem.IsLinux())
            yield break;
        if ((ProcessHandles.ReadCount() ?? ProcessHandles.CountByListing()) is { } open)
            yield return Number("open_file_descriptor_count", open);
        if (ProcessHandles.ReadLimit() is { } most)
            yield return Number("max_file_descriptor_count", most);
    }

    private static Metric Number(string name, long value) =>
        new(name, value.ToString(CultureInfo.InvariantCulture), IsNumber: true);
}
