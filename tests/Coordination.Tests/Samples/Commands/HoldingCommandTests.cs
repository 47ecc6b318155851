using System.Diagnostics;
using System.Text.Json;
using static Coordination.Tests.Samples.Commands.RecipeEvents;

namespace Coordination.Tests.Samples.Commands;

/// <summary>
/// What a process of <c>samples/Recipes</c> that holds something tells when it was stopped for longer than its session,
/// and what it does when it is told to end.
/// </summary>
public sealed class HoldingCommandTests : CommandTests
{
    private static readonly (string Begins, string Command)[] All =
    [
        ("acquired", "lock --path /held"),
        ("acquired", "lock --path /held --mode write"),
        ("acquired", "semaphore --path /held --permits 1"),
        ("acquired", "multilock --paths /held/a,/held/b"),
        ("leading", "elect --path /held"),
    ];

    public static TheoryData<string, string> Holdings => [.. TestScale.Rows(oneIn: 4, All)];

    [Theory, MemberData(nameof(Holdings))]
    public async Task Who_was_stopped_until_another_holds_says_first_that_it_is_lost(string begins, string holding)
    {
        TestScale.SkipIfQuick();
        string[] command = holding.Split(' ');
        Process stopped = Start(command[0], [.. command[1..], "--session-ms", "1000"]);
        await EventAsync(stopped, begins);
        await SignalAsync(stopped, "STOP");
        Process next = Start(command[0], command[1..]);
        JsonElement begun = await EventAsync(next, begins);
        await SignalAsync(stopped, "CONT");

        Assert.Equal("lost", Name(await FirstAsync(stopped, begun)));
        await TerminateAsync(next);
        await TerminateAsync(stopped);
        Assert.Equal((0, 0), (next.ExitCode, stopped.ExitCode));
    }

    [Fact]
    public async Task Who_was_stopped_past_half_of_its_time_is_refused_by_the_guard()
    {
        TestScale.SkipIfQuick();
        // The other has it later and for as long: when half of its time has passed, so has half of the first's.
        string[] command = ["--path", "/held", "--guard", "/counters/guarded", "--hold-ms", "10000", "--count", "1"];
        Process stopped = Start("lock", [.. command, "--session-ms", "5000"]);
        JsonElement acquired = await EventAsync(stopped, "acquired");
        await SignalAsync(stopped, "STOP");
        Process next = Start("lock", command);
        JsonElement guarded = await EventAsync(next, "guarded");
        await SignalAsync(stopped, "CONT");

        Assert.Equal("lost", Name(await FirstAsync(stopped, guarded)));
        JsonElement refused = await EventAsync(stopped, "refused");

        Assert.Equal(Token(acquired), Token(refused));
        Assert.Equal(1, guarded.GetProperty("version").GetInt32());
        await ExitAsync(stopped);
        Assert.Equal(0, stopped.ExitCode);
    }

    [Theory]
    [InlineData("trap 'exit 9' TERM; echo up; while :; do sleep 0.01; done", 600_000)]
    [InlineData("trap '' TERM; echo up; while :; do sleep 0.01; done", 16_000)] // It is killed after half of it.
    [InlineData("sh -c 'echo up; exec sleep 600'; echo after", 600_000)] // The script leaves its child behind.
    [InlineData("(sleep 600 &); echo up; exec sleep 600", 600_000)] // The child has lost its parent before.
    public async Task A_command_ends_with_the_process_that_runs_it(string script, int endMs)
    {
        TestScale.SkipIfQuick();
        Process holder = StartLimited(endMs, "lock", "--path", "/held", "--", "sh", "-c", script);
        await EventAsync(holder, "acquired");
        Assert.Equal("up", await LineAsync(holder));

        await TerminateAsync(holder);

        Assert.Equal("released", Name(await EventAsync(holder)));
        Assert.Equal(0, holder.ExitCode);
        // Both write there: it ends when neither is left.
        Assert.Equal("", await PatientlyAsync(holder.StandardError.ReadToEndAsync));
    }

    [Fact]
    public async Task A_command_that_gets_the_signal_first_leaves_nothing_running()
    {
        // The run ends when nobody has standard error open any more.
        SampleRun run = await RunAsync("lock", "--path", "/held", "--", "sh", "-c", "sleep 600 & kill -TERM $$");

        Assert.Equal(143, run.ExitCode);
    }

    [Fact]
    public async Task What_an_interrupted_command_leaves_is_killed_if_it_ignores_the_signal()
    {
        const string Script = "trap '' TERM; sleep 600 & exit 143";
        Process holder = StartLimited(endMs: 200, "lock", "--path", "/held", "--", "sh", "-c", Script);

        Assert.Equal("", await PatientlyAsync(holder.StandardError.ReadToEndAsync));
        Assert.Contains("released", (await RestAsync(holder)).Select(Name));
    }

    [Fact]
    public async Task A_child_that_was_there_before_the_command_goes_on()
    {
        // The child reads the events, and passes them on.
        Process holder = Own(SampleRun.StartBy(
            "bash", ["-c", "exec \"$@\" > >(cat)", "-"], "Recipes",
            "lock", "--connect", Server.ConnectString, "--path", "/held", "--", "sh", "-c", "exit 130"));

        Assert.Contains("released", (await RestAsync(holder)).Select(Name));
    }

    [Fact]
    public async Task A_command_runs_although_the_disk_for_the_events_is_full()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        Process holder = Own(SampleRun.StartBy(
            "sh", ["-c", "exec \"$@\" > /dev/full", "-"], "Recipes",
            "lock", "--connect", Server.ConnectString, "--path", "/held", "--", "sh", "-c", "exit 7"));

        await ExitAsync(holder);

        Assert.Equal(7, holder.ExitCode);
    }

    [Fact]
    public async Task A_command_runs_and_gives_its_exit_code_although_nobody_reads_the_events()
    {
        Process holder = Start("lock", "--path", "/held", "--", "sh", "-c", "exit 7");

        holder.StandardOutput.Close();
        await ExitAsync(holder);

        Assert.Equal(7, holder.ExitCode);
    }

    [Fact]
    public async Task A_command_ends_at_a_closed_pipe_as_it_does_elsewhere()
    {
        SampleRun run = await RunAsync("lock", "--path", "/held", "--", "sh", "-c", "yes | head -1");

        Assert.Equal((0, "y\n"), (run.ExitCode, run.Errors));
    }

    [Fact]
    public async Task A_command_does_not_outlive_a_process_that_stood_still_at_its_end()
    {
        TestScale.SkipIfQuick();
        const string Script = "trap 'echo told' TERM; echo up; while :; do sleep 0.01; done";
        Process holder = StartLimited(endMs: 6_000, "lock", "--path", "/held", "--", "sh", "-c", Script);
        await EventAsync(holder, "acquired");
        Assert.Equal("up", await LineAsync(holder));
        await SignalAsync(holder, "TERM");
        Assert.Equal("told", await LineAsync(holder));

        await SignalAsync(holder, "STOP");
        await RunAsync("lock", "--path", "/other", "--hold-ms", "6000", "--count", "1"); // As long as an end may take.
        await SignalAsync(holder, "CONT");

        await ExitAsync(holder);
        Assert.Equal("", await PatientlyAsync(holder.StandardError.ReadToEndAsync));
    }

    [Fact]
    public async Task A_command_is_told_when_the_lock_is_lost_and_its_exit_code_is_ours()
    {
        TestScale.SkipIfQuick();
        Process holder = Start(
            "lock", "--path", "/held", "--session-ms", "10000", "--",
            "sh", "-c", "trap 'exit 9' TERM; echo up; while :; do sleep 0.01; done");
        await EventAsync(holder, "acquired");
        Assert.Equal("up", await LineAsync(holder));

        Server.Proxy.Cut();

        await EventAsync(holder, "lost");
        await ExitAsync(holder);
        Assert.Equal(9, holder.ExitCode);
    }

    [Fact]
    public async Task An_attempt_is_given_up_in_time_while_the_holder_tells_its_renewals()
    {
        TestScale.SkipIfQuick();
        Process holder = Start("lock", "--path", "/held", "--show-held");
        JsonElement acquired = await EventAsync(holder, "acquired");
        Process other = Start("lock", "--path", "/held", "--timeout-ms", "50", "--gap-ms", "1", "--count", "2");

        Assert.Equal("ready", Name(await EventAsync(other)));
        for (int attempt = 0; attempt < 2; attempt++)
        {
            Assert.Equal("waiting", Name(await EventAsync(other)));
            Assert.Equal("timeout", Name(await EventAsync(other)));
        }

        JsonElement held = await EventAsync(holder, "held");
        Assert.Equal(Token(acquired), Token(held));
        Assert.True(held.GetProperty("until").GetDouble() > acquired.GetProperty("until").GetDouble());
        await TerminateAsync(holder);
        await ExitAsync(other);
        Assert.Equal((0, 0), (holder.ExitCode, other.ExitCode));
    }

    [Fact]
    public async Task When_all_have_ended_not_even_the_parent_is_left()
    {
        TestScale.SkipIfQuick();
        SampleRun run = await RunAsync("lock", "--path", "/held", "--no-hold", "--count", "1");
        Assert.Equal(0, run.ExitCode);

        await using CoordinationClient client = await Server.ConnectAsync();
        await foreach (WatchEvent _ in client.WatchAsync("/held", options: null, TestContext.Current.CancellationToken))
        {
            if (await client.ExistsAsync("/held") is null)
                break;
        }
    }

    private static async Task<string> LineAsync(Process process) =>
        await process.StandardError.ReadLineAsync(TestContext.Current.CancellationToken) ?? "";

    /// <summary>
    /// The first thing that it says after another has told something. Before it was stopped it may have told of its
    /// connection, and whom it observes.
    /// </summary>
    private static async Task<JsonElement> FirstAsync(Process stopped, JsonElement told)
    {
        JsonElement line = await AnyEventAsync(stopped);
        while (Name(line) is "connection" or "observed" && Time(line) < Time(told))
            line = await AnyEventAsync(stopped);
        return line;
    }
}
