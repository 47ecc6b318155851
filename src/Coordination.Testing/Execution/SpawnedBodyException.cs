namespace Coordination.Testing;

/// <summary>Names the process that threw. The runner unwraps it.</summary>
internal sealed class SpawnedBodyException(string process, Exception inner)
    : Exception($"Process '{process}' threw {inner.GetType().Name}: {ExceptionText.Of(inner)}", inner);
