using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Decides when the core and the applier run on the <see cref="RequestThread"/> of the commands.</summary>
/// <remarks>
/// Taking a request and applying it need the same exclusion. So two threads mostly wait for each other, and move each
/// command from one processor to the other. On two cores, one thread for both gives about a tenth more writes.
/// </remarks>
internal sealed class ThreadChoice
{
    /// <summary>With fewer commands the request thread mostly sleeps, and waking it delays the answers.</summary>
    public const int FewestCommands = 32;

    /// <summary>
    /// One run of the core takes all new commands, and the request thread answers no ping meanwhile. A few sockets may
    /// add theirs after this limit was checked.
    /// </summary>
    public const int MostCommands = 4_096;

    /// <summary>The most bytes of those commands. Larger commands take longer.</summary>
    public const int MostBytes = 2 << 20;

    private volatile IWorkScheduler? _newest;

    /// <summary>Notes that the caller's thread brings a command.</summary>
    public void OnCommand()
    {
        IWorkScheduler? current = RequestThread.Current;
        if (_newest != current)
            _newest = current;
    }

    /// <summary>Returns the thread for this much pending work; null for any. Any thread may call this.</summary>
    public IWorkScheduler? For(long commands, long bytes) =>
        commands is >= FewestCommands and <= MostCommands && bytes <= MostBytes ? _newest : null;
}
