using Coordination.Transports;

namespace Coordination;

/// <summary>
/// The simulator that runs the calling code. It connects the clients that this code starts, and learns what they hold.
/// So an application runs in a simulation unchanged.
/// </summary>
internal abstract class Simulator
{
    /// <summary>Finds the simulator. Only the package Coordination.Testing sets it.</summary>
    public static Func<Simulator?>? Find { get; set; }

    /// <summary>The simulator of the calling code; null in an application.</summary>
    public static Simulator? Current => Find?.Invoke();

    /// <summary>The clock of the simulated process.</summary>
    public abstract TimeProvider Clock { get; }

    /// <summary>Fills a span with bytes that depend on the seed alone.</summary>
    public abstract void DrawRandom(Span<byte> bytes);

    /// <summary>
    /// A recipe was granted a znode, and the calling code now holds what it stands for: a lock, a permit or a
    /// leadership.
    /// </summary>
    /// <param name="session">The session that owns the znode.</param>
    /// <param name="path">The znode, as the ensemble knows it.</param>
    public abstract void OnHeld(SessionId session, ZPath path);

    /// <summary>Work in the background has thrown, and the exception is only logged.</summary>
    public abstract void OnCaught(Exception error);

    /// <summary>
    /// Returns the transports to the simulated ensemble, and sets the options that the simulator decides.
    /// </summary>
    public abstract IReadOnlyList<ITransport> Connect(
        IReadOnlyList<ITransport> transports, CoordinationClientOptions options);
}
