namespace Coordination.Interop.Tests.Replicas;

/// <summary>The last lines of a text that grows for as long as a test runs.</summary>
internal sealed class RecentLines(int most)
{
    private readonly Queue<string> _lines = new();

    public void Add(string line)
    {
        lock (_lines)
        {
            _lines.Enqueue($"{TimeProvider.System.GetUtcNow():HH:mm:ss.fff} {line}");
            if (_lines.Count > most)
                _lines.Dequeue();
        }
    }

    public override string ToString()
    {
        lock (_lines)
            return string.Join('\n', _lines);
    }
}
