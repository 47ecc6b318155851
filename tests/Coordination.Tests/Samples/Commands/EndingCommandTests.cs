using System.Diagnostics;
using static Coordination.Tests.Samples.Commands.RecipeEvents;

namespace Coordination.Tests.Samples.Commands;

/// <summary>Every command ends when it is told to, whatever it is at and whether a server answers or not.</summary>
public sealed class EndingCommandTests : CommandTests
{
    private static readonly (string Told, string Command)[] All =
    [
        ("acquired", "lock --path /held"),
        ("acquired", "semaphore --path /held --permits 1"),
        ("acquired", "multilock --paths /held/a,/held/b"),
        ("leading", "elect --path /held"),
        ("broken", "config --path /held.yml"),
        ("view", "member --path /held"),
        ("registered", "register --name held --address a --port 1"),
        ("instances", "resolve --name held"),
        ("ready", "resolve --name nobody --count 1"),
        ("ready", "barrier --path /held --parties 2"),
        ("ready", "queue put --path /held"),
        ("ready", "queue take --path /held"),
        ("value", "counter --path /held --count 0"),
        ("owned", "partition --path /held --shards 1"),
        ("synced", "cache --path /"),
        ("synced", "watch --path / --recursive"),
    ];

    /// <summary>
    /// What each is to have told first, and the command: every eighth in a quick run, as each takes processes of its
    /// own.
    /// </summary>
    public static TheoryData<string, string> Commands => [.. TestScale.Rows(oneIn: 8, All)];

    /// <summary>The same, of which a quick run tries the first alone: each waits as long as an end may take.</summary>
    public static TheoryData<string, string> UnheardCommands => [.. TestScale.Rows(oneIn: All.Length, All)];

    [Theory, MemberData(nameof(Commands))]
    public async Task A_signal_ends_it_and_nothing_of_it_is_left(string told, string command)
    {
        TestScale.SkipIfQuick();
        string[] words = command.Split(' ');
        foreach (string signal in (string[])["TERM", "INT"])
        {
            Process process = Start(words[0], words[1..]);
            await EventAsync(process, told);

            Assert.Equal(0, await EndAsync(process, signal));
            await using CoordinationClient client = await Server.ConnectAsync();
            await AssertNothingIsLeftAsync(client, ZPath.Root);
        }
    }

    [Theory, MemberData(nameof(UnheardCommands))]
    public async Task A_signal_ends_it_though_no_server_answers(string told, string command)
    {
        TestScale.SkipIfQuick();
        string[] words = command.Split(' ');
        Process cut = StartLimited(endMs: null, words[0], words[1..]);
        await EventAsync(cut, told);
        Server.Proxy.Cut();
        Assert.Equal(0, await EndAsync(cut, "TERM"));
        Server.Proxy.Heal();

        // What the first could not give back is not waited for.
        words = command.Replace("held", "unheard", StringComparison.Ordinal).Split(' ');
        Process unheard = StartLimited(endMs: null, words[0], words[1..]);
        await EventAsync(unheard, told);
        Server.Proxy.Stall();
        Assert.Equal(0, await EndAsync(unheard, "TERM"));
    }

    [Fact]
    public async Task SIGINT_ends_it_also_in_the_background_of_a_script()
    {
        Process holder = Own(SampleRun.StartBy(
            "env", ["--ignore-signal=INT"], "Recipes", "lock", "--connect", Server.ConnectString, "--path", "/held"));
        await EventAsync(holder, "acquired");

        Assert.Equal(0, await EndAsync(holder, "INT"));
    }

    // Somebody reads all that it tells: else it might wait for that.
    private static async Task<int> EndAsync(Process process, string signal)
    {
        Task reading = RestAsync(process);
        await SignalAsync(process, signal);
        await ExitAsync(process);
        await reading;
        return process.ExitCode;
    }

    private static async Task AssertNothingIsLeftAsync(CoordinationClient client, ZPath path)
    {
        if (await client.TryGetAsync(path) is not { } znode)
            return; // A container was reaped.
        Assert.Equal(SessionId.None, znode.Stat.EphemeralOwner);
        if (znode.Stat.NumChildren == 0 || path == "/zookeeper")
            return;
        foreach (string name in await ChildrenAsync(client, path))
            await AssertNothingIsLeftAsync(client, path / name);
    }

    private static async Task<IReadOnlyList<string>> ChildrenAsync(CoordinationClient client, ZPath path)
    {
        try
        {
            return (await client.GetChildrenAsync(path)).Names;
        }
        catch (RequestRejectedException gone) when (gone.Code == ErrorCode.NoNode)
        {
            return []; // A container was reaped just now.
        }
    }
}
