namespace Coordination.Load.Herds;

/// <summary>Something that all clients of a <see cref="Herd"/> do or suffer at once.</summary>
/// <param name="Name">The name on the command line.</param>
/// <param name="RunAsync">Ends when every client is done. Its time is measured.</param>
internal sealed record HerdCase(string Name, Func<Herd, CancellationToken, Task> RunAsync)
{
    /// <summary>
    /// Runs before the measured time. It may leave work running, which ends with the token. Null for none.
    /// </summary>
    public Func<Herd, CancellationToken, Task>? PrepareAsync { get; init; }

    /// <summary>Whether a member ends, and its count of requests with it.</summary>
    public bool EndsMember { get; init; }
}
