// Three replicas of ours beside three of DotNext's, in turn and on the same disk: entries of 100 bytes, one at a time
// and 1,000 in flight. An argument says how many seconds each turn is measured.
using System.Diagnostics;
using System.Globalization;
using Coordination.Replication;

if (args is [string library, string inFlight, string measured, string place])
{
    await new Turn(library, Number(inFlight), TimeSpan.FromSeconds(Number(measured))).RunAsync(place);
    return;
}

int seconds = args is [string given] ? Number(given) : 5;
foreach (int callers in (int[])[1, 1_000])
{
    for (int round = 0; round < 2; round++)
    {
        await RunApartAsync(Turn.Ours, callers, seconds);
        await RunApartAsync(Turn.DotNext, callers, seconds);
    }
}

// Each turn has a process of its own. So it inherits no heap and no threads, and it cannot hold up the next one.
static async Task RunApartAsync(string library, int inFlight, int seconds)
{
    DirectoryInfo folder = Directory.CreateTempSubdirectory("coordination-replication-");
    using Process turn = Process.Start(
        Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
        [typeof(Turn).Assembly.Location, library, $"{inFlight}", $"{seconds}", folder.FullName]);
    if (!turn.WaitForExit(TimeSpan.FromSeconds(seconds + 30)))
        turn.Kill();
    await turn.WaitForExitAsync();
    if (turn.ExitCode != 0)
        Console.WriteLine($"{library,-8} {inFlight,5} in flight: no result, exit code {turn.ExitCode}");
    folder.Delete(recursive: true);
}

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
