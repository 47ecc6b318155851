// Three replicas of ours beside three of DotNext's, in turn and on the same disk: entries of 100 bytes, one at a time
// and 1,000 in flight. An argument says how many seconds each turn is measured. The exit code is 1 if a turn fails,
// or if ours is not ahead in every round.
using System.Diagnostics;
using System.Globalization;
using Coordination.Replication;

const string ResultFile = "per-second";

if (args is [string library, string inFlight, string measured, string place])
{
    var turn = new Turn(library, Number(inFlight), TimeSpan.FromSeconds(Number(measured)));
    await File.WriteAllTextAsync(Path.Combine(place, ResultFile), $"{(int)await turn.RunAsync(place)}");
    return 0;
}

int seconds = args is [string given] ? Number(given) : 5;
bool isAhead = true;
foreach (int callers in (int[])[1, 1_000])
{
    for (int round = 0; round < 2; round++)
    {
        double ours = await RunApartAsync(Turn.Ours, callers, seconds);
        double ratio = ours / await RunApartAsync(Turn.DotNext, callers, seconds);
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"ratio {ratio:0.00}"));
        isAhead &= ratio > 1;
    }
}

return isAhead ? 0 : 1;

// Each turn has a process of its own. So it inherits no heap and no threads, and it cannot hold up the next one.
// Returns the entries per second; NaN without a result.
static async Task<double> RunApartAsync(string library, int inFlight, int seconds)
{
    DirectoryInfo folder = Directory.CreateTempSubdirectory("coordination-replication-");
    using Process turn = Process.Start(
        Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
        [typeof(Turn).Assembly.Location, library, $"{inFlight}", $"{seconds}", folder.FullName]);
    if (!turn.WaitForExit(TimeSpan.FromSeconds(seconds + 30)))
        turn.Kill();
    await turn.WaitForExitAsync();
    double perSecond = double.NaN;
    if (turn.ExitCode == 0)
        perSecond = Number(await File.ReadAllTextAsync(Path.Combine(folder.FullName, ResultFile)));
    else
        Console.WriteLine($"{library,-8} {inFlight,5} in flight: no result, exit code {turn.ExitCode}");
    folder.Delete(recursive: true);
    return perSecond;
}

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
