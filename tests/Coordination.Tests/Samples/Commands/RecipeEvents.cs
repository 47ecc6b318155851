using System.Diagnostics;
using System.Globalization;
using System.Text.Json;

namespace Coordination.Tests.Samples.Commands;

/// <summary>What a process of <c>samples/Recipes</c> prints, one JSON object a line.</summary>
internal static class RecipeEvents
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    // What each event carries beside its name, who tells it and when: this and nothing else.
    private static readonly Dictionary<string, string[]> Fields = new()
    {
        ["ready"] = [""],
        ["connection"] = ["state"],
        ["waiting"] = [""],
        ["acquired"] = ["token,until", "tokens,until"],
        ["held"] = ["token,until", "tokens,until", "tokens,until,shards"],
        ["lost"] = ["token", "tokens"],
        ["released"] = ["token", "tokens", "shards"],
        ["timeout"] = [""],
        ["guarded"] = ["token,version", "tokens,version"],
        ["refused"] = ["token", "tokens"],
        ["leading"] = ["token"],
        ["resigned"] = ["token"],
        ["observed"] = ["leader"],
        ["config"] = ["version,values"],
        ["broken"] = ["version,error"],
        ["view"] = ["members"],
        ["registered"] = [""],
        ["unregistered"] = [""],
        ["instances"] = ["instances"],
        ["picked"] = ["address,port"],
        ["entered"] = [""],
        ["left"] = [""],
        ["put"] = ["item"],
        ["requeued"] = ["item"],
        ["taken"] = ["item,attempt"],
        ["done"] = ["item"],
        ["value"] = ["value"],
        ["owned"] = ["tokens,shards", "tokens,until,shards"],
        ["synced"] = ["", "count"],
        ["snapshot"] = ["zxid,nodes"],
        ["armed"] = ["zxid"],
        ["node"] = ["zxid,path,version"],
        ["change"] = ["zxid,type,path,coalesced"],
    };

    /// <summary>
    /// What it told, but for its connection: that one is suspended for a while where the machine stands still.
    /// </summary>
    public static IEnumerable<JsonElement> Events(SampleRun run)
    {
        JsonElement[] all = [.. Parse(run.Output)];
        // That it stands at first is no news.
        Assert.NotEqual("connected", all.Where(IsOfConnection).Select(State).FirstOrDefault());
        return all.Where(line => !IsOfConnection(line));
    }

    /// <summary>The next event that is not about its connection.</summary>
    public static async Task<JsonElement> EventAsync(Process process)
    {
        JsonElement line = await AnyEventAsync(process);
        while (IsOfConnection(line))
            line = await AnyEventAsync(process);
        return line;
    }

    /// <summary>The next event of this name; those before it are passed over.</summary>
    public static async Task<JsonElement> EventAsync(Process process, string name)
    {
        JsonElement line = await AnyEventAsync(process);
        while (Name(line) != name)
            line = await AnyEventAsync(process);
        return line;
    }

    /// <summary>The next event, whatever it is about.</summary>
    public static async Task<JsonElement> AnyEventAsync(Process process)
    {
        string? line = await PatientlyAsync(late => process.StandardOutput.ReadLineAsync(late).AsTask());
        if (line is not null)
            return Parse(line).Single();
        await ExitAsync(process);
        string errors = await PatientlyAsync(process.StandardError.ReadToEndAsync);
        throw new EndOfStreamException($"The process has ended with exit code {process.ExitCode}. {errors}");
    }

    /// <summary>All that it tells from now on, until it has ended.</summary>
    public static async Task<IReadOnlyList<JsonElement>> RestAsync(Process process) =>
        [.. Parse(await PatientlyAsync(process.StandardOutput.ReadToEndAsync))];

    /// <summary>Asks it to end, as a shell does, and waits until it has.</summary>
    public static async Task TerminateAsync(Process process)
    {
        await SignalAsync(process, "TERM");
        await ExitAsync(process);
    }

    /// <summary>Waits until it has ended.</summary>
    public static Task ExitAsync(Process process) => PatientlyAsync(process.WaitForExitAsync);

    /// <inheritdoc cref="PatientlyAsync{T}" />
    public static Task PatientlyAsync(Func<CancellationToken, Task> wait) => PatientlyAsync(async late =>
    {
        await wait(late);
        return true;
    });

    /// <summary>Waits for a process, but not for ever for one that hangs.</summary>
    public static async Task<T> PatientlyAsync<T>(Func<CancellationToken, Task<T>> wait)
    {
        using var late = new CancellationTokenSource(Patience, TimeProvider.System);
        using var either =
            CancellationTokenSource.CreateLinkedTokenSource(late.Token, TestContext.Current.CancellationToken);
        return await wait(either.Token);
    }

    public static async Task SignalAsync(Process process, string signal)
    {
        using Process kill = Process.Start("kill", [$"-{signal}", process.Id.ToString(CultureInfo.InvariantCulture)]);
        await kill.WaitForExitAsync(TestContext.Current.CancellationToken);
    }

    public static string? Name(JsonElement line) => line.GetProperty("event").GetString();

    public static double Time(JsonElement line) => line.GetProperty("t").GetDouble();

    public static long Token(JsonElement line) => line.GetProperty("token").GetInt64();

    public static string? State(JsonElement line) => line.GetProperty("state").GetString();

    private static bool IsOfConnection(JsonElement line) => Name(line) == "connection";

    private static IEnumerable<JsonElement> Parse(string lines) =>
        lines.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(ParseOne);

    private static JsonElement ParseOne(string line)
    {
        JsonElement root = JsonDocument.Parse(line).RootElement;
        string[] names = [.. root.EnumerateObject().Select(property => property.Name)];
        Assert.Equal(["event", "id", "t"], names.Take(3));
        Assert.Contains(string.Join(',', names.Skip(3)), Fields[Name(root) ?? ""]);
        return root;
    }
}
