using Coordination.Transports.Tcp.Client;
using Coordination.Work;

namespace Coordination.Transports.Tcp.Server.FourLetterWords;

/// <summary>
/// Measures a directory for a thread that also serves clients. If the disk hangs, that thread waits once, and the
/// answers have the last size meanwhile.
/// </summary>
/// <param name="measure">Returns the size, in bytes. It runs on a thread of its own.</param>
/// <param name="patience">How long the caller waits that has begun a measurement.</param>
internal sealed class DirectorySize(Func<long> measure, TimeSpan patience)
{
    private static readonly TimeSpan UsualPatience = TimeSpan.FromMilliseconds(250);

    private readonly Lock _gate = new();
    private BlockingCall<long>? _measuring;
    private long _bytes;

    /// <param name="directory">Returns the directory; null if there is none.</param>
    public DirectorySize(Func<string?> directory)
        : this(() => StoredFiles.SizeOf(directory()), UsualPatience)
    {
    }

    /// <summary>Returns the newest size that is known, in bytes; 0 before the first.</summary>
    public long Read()
    {
        BlockingCall<long>? begun = null;
        lock (_gate)
        {
            if (_measuring?.HasEnded(TimeSpan.Zero) != false)
                _measuring = begun = new(WorkScheduler.ThreadPool, () => Interlocked.Exchange(ref _bytes, measure()));
        }

        if (begun?.HasEnded(patience) == true)
            begun.TakeResult(); // It throws if the directory cannot be read.
        return Volatile.Read(ref _bytes);
    }
}
