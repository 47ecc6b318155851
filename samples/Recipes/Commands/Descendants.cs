using System.Globalization;

namespace Coordination.Samples.Recipes.Commands;

/// <summary>
/// The processes that a command has started. A shell script that ends at a signal leaves them running. They are found
/// in <c>/proc</c>, so other systems than Linux have none. A process group would take the terminal from the command.
/// </summary>
/// <param name="command">The process of the command.</param>
internal sealed class Descendants(int command)
{
    private readonly Lock _sync = new();
    private readonly HashSet<(int Id, string Start)> _known = []; // A later process can have the same id.

    /// <summary>
    /// Returns those that still run. Call it once before the command ends: afterwards its children have another parent.
    /// </summary>
    public int[] Find()
    {
        Entry[] all = ReadAll();
        ILookup<int, Entry> children = all.ToLookup(static one => one.Parent);
        lock (_sync)
        {
            var open = new Stack<Entry>(all.Where(one => one.Parent == command || _known.Contains(one.Key)));
            HashSet<int> running = [];
            while (open.TryPop(out Entry? found))
            {
                _known.Add(found.Key);
                foreach (Entry child in running.Add(found.Id) ? children[found.Id] : [])
                    open.Push(child);
            }

            return [.. running];
        }
    }

    private static Entry[] ReadAll() => OperatingSystem.IsLinux()
        ? [.. Directory.EnumerateDirectories("/proc").Select(TryRead).OfType<Entry>()] : [];

    // The line is "ID (NAME) STATE PARENT ...", and its 22nd field is the time of the start. See proc_pid_stat(5).
    private static Entry? TryRead(string folder)
    {
        if (!int.TryParse(Path.GetFileName(folder), CultureInfo.InvariantCulture, out int id))
            return null;
        try
        {
            string line = File.ReadAllText(Path.Combine(folder, "stat"));
            string[] fields = line[(line.LastIndexOf(')') + 1)..].Split(' ', StringSplitOptions.RemoveEmptyEntries);
            return fields is [not ("Z" or "X"), var parent, ..] and { Length: > 19 }
                ? new Entry(id, int.Parse(parent, CultureInfo.InvariantCulture), fields[19]) : null;
        }
        catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }

    private sealed record Entry(int Id, int Parent, string Start)
    {
        public (int Id, string Start) Key => (Id, Start);
    }
}
