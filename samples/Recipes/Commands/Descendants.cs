using System.Globalization;
using System.Runtime.InteropServices;

namespace Coordination.Samples.Recipes.Commands;

/// <summary>
/// The processes that a command has started. A shell script that ends at a signal leaves them running. On Linux this
/// process adopts them, and finds them in <c>/proc</c>. A process group would take the terminal from the command.
/// </summary>
internal sealed partial class Descendants
{
    private const int SetChildSubreaper = 36; // PR_SET_CHILD_SUBREAPER
    private const int NoHang = 1;             // WNOHANG

    // Children that this process had before the command: from "helper & exec …", or the reader in "> >(tee log)".
    private readonly HashSet<int> _others;

    private Descendants(HashSet<int> others) => _others = others;

    /// <summary>Makes this process the parent of all later orphans. Call it before the command starts.</summary>
    public static Descendants Adopt()
    {
        if (OperatingSystem.IsLinux())
            _ = Control(SetChildSubreaper, 1, 0, 0, 0);
        return new Descendants([.. new Descendants([]).Find()]);
    }

    /// <summary>Returns those that still run, also the command itself.</summary>
    public List<int> Find()
    {
        ILookup<int, int> children = ReadAll().Where(one => !one.HasEnded && !_others.Contains(one.Id))
            .ToLookup(static one => one.Parent, static one => one.Id);
        List<int> found = [.. children[Environment.ProcessId]];
        for (int i = 0; i < found.Count; i++)
            found.AddRange([.. children[found[i]].Except(found)]);
        return found;
    }

    /// <summary>Lets the system forget the adopted ones that have ended. .NET waits only for the command.</summary>
    public static void Reap(int command)
    {
        foreach (Entry one in ReadAll())
        {
            if (one.HasEnded && one.Parent == Environment.ProcessId && one.Id != command)
                _ = Wait(one.Id, status: 0, NoHang);
        }
    }

    private static IEnumerable<Entry> ReadAll() =>
        OperatingSystem.IsLinux() ? Directory.EnumerateDirectories("/proc").Select(TryRead).OfType<Entry>() : [];

    // The line begins with "ID (NAME) STATE PARENT". See proc_pid_stat(5).
    private static Entry? TryRead(string folder)
    {
        if (!int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out int id))
            return null;
        try
        {
            string line = File.ReadAllText(Path.Combine(folder, "stat"));
            return line[(line.LastIndexOf(')') + 1)..].Split(' ') is ["", var state, var parent, ..]
                ? new Entry(id, int.Parse(parent, CultureInfo.InvariantCulture), HasEnded: state is "Z" or "X") : null;
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int Control(int option, nuint second, nuint third, nuint fourth, nuint fifth);

    [LibraryImport("libc", EntryPoint = "waitpid")]
    private static partial int Wait(int process, nint status, int options);

    private sealed record Entry(int Id, int Parent, bool HasEnded);
}
