using Coordination.Recipes.Containers.Engines;

namespace Coordination.Recipes.Containers.Running.Documents;

/// <summary>A report as JSON. Its znode has the name of the container.</summary>
internal sealed class ReportDocument
{
    /// <summary>The version of the format.</summary>
    public int V { get; set; }

    public string? State { get; set; }

    public long Revision { get; set; }

    public string? ContainerId { get; set; }

    public string? StartedAt { get; set; }

    public int? ExitCode { get; set; }

    public string? Health { get; set; }

    public int? FailureCount { get; set; }

    public string? Problem { get; set; }

    public string[]? LogTail { get; set; }

    public long? PulledBytes { get; set; }

    public long? ImageBytes { get; set; }

    public string? StartedWork { get; set; }

    public string? EndedWork { get; set; }

    public string? EndedAs { get; set; }

    public static ReportDocument Of(ContainerReport report) => new()
    {
        State = EnumText.Of(report.State),
        Revision = report.Revision.Value,
        ContainerId = Some(report.ContainerId),
        StartedAt = Some(report.StartedAt),
        ExitCode = report.ExitCode,
        Health = EnumText.Of(report.Health),
        FailureCount = report.FailureCount == 0 ? null : report.FailureCount,
        Problem = Some(report.Problem),
        LogTail = report.LogTail.Count == 0 ? null : report.LogTail.ToArray(),
        PulledBytes = report.PulledBytes == 0 ? null : report.PulledBytes,
        ImageBytes = report.ImageBytes == 0 ? null : report.ImageBytes,
        StartedWork = report.StartedWork,
        EndedWork = report.EndedWork,
        EndedAs = report.EndedAs is { } end ? EnumText.Of(end) : null,
    };

    public ContainerReport ToReport() => new()
    {
        State = EnumText.ValueOf<ContainerRunState>(State) ?? ContainerRunState.Unknown,
        Revision = new Zxid(Revision),
        ContainerId = ContainerId ?? "",
        StartedAt = StartedAt ?? "",
        ExitCode = ExitCode,
        Health = EnumText.ValueOf<ContainerHealth>(Health) ?? ContainerHealth.None,
        FailureCount = FailureCount ?? 0,
        Problem = Problem ?? "",
        LogTail = [.. (LogTail ?? []).OfType<string>()],
        PulledBytes = PulledBytes ?? 0,
        ImageBytes = ImageBytes ?? 0,
        StartedWork = StartedWork,
        EndedWork = EndedWork,
        EndedAs = EnumText.ValueOf<ContainerRunState>(EndedAs),
    };

    private static string? Some(string text) => text.Length == 0 ? null : text;
}
