using System.Diagnostics;
using System.Text.Json;
using static Coordination.Tests.Samples.Commands.RecipeEvents;

namespace Coordination.Tests.Samples.Commands;

/// <summary>What the processes of <c>samples/Recipes</c> tell, and do, while their server is away.</summary>
public sealed class ConnectionEventTests : CommandTests
{
    [Fact]
    public async Task After_a_lost_session_it_goes_on_with_a_new_one()
    {
        TestScale.SkipIfQuick();
        Process contender = StartLock();
        JsonElement first = await EventAsync(contender, "acquired");

        Server.Proxy.Cut();
        Assert.Equal(Token(first), Token(await EventAsync(contender, "lost")));
        await LossAsync(contender);
        Server.Proxy.Heal();

        // Two tasks write these events, in any order.
        JsonElement? connection = null, acquired = null;
        while (connection is null || acquired is null)
        {
            JsonElement line = await AnyEventAsync(contender);
            if (Name(line) == "connection")
                connection ??= line;
            if (Name(line) == "acquired")
                acquired ??= line;
        }

        Assert.Equal("connected", State(connection.Value));
        Assert.True(Token(acquired.Value) > Token(first));
        await TerminateAsync(contender);
        Assert.Equal(0, contender.ExitCode);
    }

    [Fact]
    public async Task It_ends_with_its_session_where_it_is_to_have_one_only()
    {
        TestScale.SkipIfQuick();

        // Its only session must outlast its start on a busy machine.
        Process contender = Start("lock", "--path", "/held", "--session-ms", "15000", "--once");
        await EventAsync(contender, "acquired");

        Server.Proxy.Cut();

        await LossAsync(contender);
        await ExitAsync(contender);
        Assert.Equal(1, contender.ExitCode);
    }

    [Fact]
    public async Task It_ends_when_told_to_though_no_server_answers()
    {
        TestScale.SkipIfQuick();
        Process contender = StartLimited(endMs: 6_000, "lock", "--path", "/held");
        JsonElement acquired = await EventAsync(contender, "acquired");

        Server.Proxy.Cut();
        await TerminateAsync(contender);

        Assert.Equal(Token(acquired), Token(await EventAsync(contender, "released")));
        Assert.Equal(0, contender.ExitCode);
    }

    [Fact]
    public async Task A_server_is_waited_for_as_long_as_it_takes()
    {
        Server.Proxy.Cut();
        Process contender = StartLock("--wait-ms", "0");
        await PatientlyAsync(Server.Proxy.TurnedAway.WaitAsync);
        Server.Proxy.Heal();

        Assert.Equal("ready", Name(await EventAsync(contender)));
        await TerminateAsync(contender);
    }

    [Fact]
    public async Task A_server_that_does_not_answer_in_time_is_said_to()
    {
        Server.Proxy.Cut();

        SampleRun run = await RunAsync("lock", "--path", "/x", "--wait-ms", "200");

        Assert.Equal((3, ""), (run.ExitCode, run.Output));
    }

    private static async Task LossAsync(Process contender)
    {
        while (State(await EventAsync(contender, "connection")) != "lost")
        {
            // Suspended first, where it was not too busy to see that.
        }
    }

    private Process StartLock(params string[] arguments) =>
        Start("lock", ["--path", "/held", "--session-ms", "3000", .. arguments]);
}
