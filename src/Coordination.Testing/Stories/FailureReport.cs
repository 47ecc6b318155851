using System.Text;

namespace Coordination.Testing;

/// <summary>Turns the failure of a run into an exception: writes its page, and tells the story in short.</summary>
internal static class FailureReport
{
    /// <param name="seed">The seed of the run.</param>
    /// <param name="failure">The failure.</param>
    /// <param name="body">The test.</param>
    /// <param name="options">Its options.</param>
    /// <param name="enough">The few faults that are enough for the failure; null if they are not known.</param>
    public static SimulationFailedException Explain(
        ulong seed,
        RunFailure failure,
        Func<Simulation, Task> body,
        SimulationOptions options,
        FaultSchedule? enough = null)
    {
        string title = $"Seed {seed} failed";
        string replay = Replay(seed, enough);
        var message = new StringBuilder();
        message.Append(title).Append(": ").AppendLine(failure.Reason);

        string? page = null;
        if (failure.Story is { } story && options.PageFolder is not "")
            page = TryWrite(StoryPage.Of(title, failure.Reason, replay, story), seed, body, options, message);
        AppendFaults(message, enough, failure.Clients);
        if (failure.Story is { } told)
            StorySummary.Append(message, told);
        else
            AppendEvents(message, failure.Events);
        message.Append(replay);
        return new SimulationFailedException(seed, failure, message.ToString()) { Schedule = enough, Page = page };
    }

    // Without a page the failure is still told. So the message says why there is none.
    private static string? TryWrite(
        string page, ulong seed, Func<Simulation, Task> body, SimulationOptions options, StringBuilder message)
    {
        try
        {
            string path = PageFile.Write(options.PageFolder, options.TestName ?? PageFile.NameOf(body), seed, page);
            message.Append("The whole story: ").AppendLine(path);
            return path;
        }
        catch (Exception error) when (
            error is IOException or UnauthorizedAccessException or ArgumentException or NotSupportedException)
        {
            message.Append("The page with the whole story was not written: ").AppendLine(error.Message);
            return null;
        }
    }

    private static string Replay(ulong seed, FaultSchedule? enough)
    {
        string replay = $"To replay: run the test with {Simulation.SeedVariable}={seed}, or call "
            + $"Simulation.RunAsync({seed}, body).";
        return enough is null ? replay : replay + Environment.NewLine + "To replay it with these faults alone: "
            + $"Simulation.RunAsync({seed}, body, new SimulationOptions {{ Schedule = {enough} }}).";
    }

    private static void AppendFaults(StringBuilder message, FaultSchedule? enough, IReadOnlyList<string> clients)
    {
        if (enough is null)
            return;
        message.AppendLine(enough.Faults.Count == 0
            ? "It fails without any fault." : "These faults are enough for it:");
        foreach (ScheduledFault fault in enough.Faults)
        {
            TimeSpan? time = FaultText.Lasts(fault.Kind) ? fault.Time : null;
            message.Append("  from ").Append(StoryText.Of(fault.At)).Append(" on: ").Append(Target(fault, clients))
                .Append(' ').AppendLine(FaultText.Of(fault.Kind, time));
        }
    }

    private static string Target(ScheduledFault fault, IReadOnlyList<string> clients) => fault.Kind switch
    {
        FaultKind.PauseEnsemble => "the ensemble",
        >= FaultKind.PauseReplica and <= FaultKind.RestartReplica => $"replica {fault.Process} (0 leads)",
        _ when fault.Process < clients.Count => $"client {fault.Process} ({clients[fault.Process]})",
        _ => $"client {fault.Process}",
    };

    private static void AppendEvents(StringBuilder message, IReadOnlyList<TraceEvent> events)
    {
        message.Append("The last ").Append(events.Count).AppendLine(" events:");
        foreach (TraceEvent happened in events)
            message.Append("  ").AppendLine(happened.ToString());
    }
}
