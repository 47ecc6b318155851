using Coordination.Recipes.WaitingLine;
using Coordination.Work;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Changes a znode optimistically: reads it, and writes it by the version that was read, again until nobody else has
/// written in between.
/// </summary>
/// <remarks>
/// It is fair. A writer that has lost a few times takes a place in the <see cref="WriterLine"/>, and the others let it
/// through. Without the right to stand there it pauses before each further attempt. The pauses double, and each is
/// drawn, so that writers do not come back together after a loss. If the line is stuck, all pass it at once.
/// Then they pause too, up to a limit that grows with their number.
/// </remarks>
internal sealed class VersionedWriter(ICoordinationClient client, ZPath path)
{
    /// <summary>Losses after which a writer stands in line.</summary>
    private const int MostMisses = 2;

    private static readonly TimeSpan LeastPause = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan MostPause = TimeSpan.FromMilliseconds(500);

    /// <summary>The line of the writers that lose too often.</summary>
    public WriterLine Line { get; } = new(client, path);

    /// <summary>Whether a write was refused because somebody else has written, created or deleted the znode.</summary>
    public static bool IsOvertaken(Exception error) =>
        error is RequestRejectedException refused
        && refused.Code is ErrorCode.BadVersion or ErrorCode.NodeExists or ErrorCode.NoNode
        && !ContainerParent.IsOfRoot(refused);

    /// <summary>
    /// Whether a version that was seen means any version in a request. Some releases of Apache ZooKeeper count over −1
    /// (ZOOKEEPER-4743). Then one transaction writes twice: first over whatever version there is, and then over the
    /// version 0. Only after −1 comes 0, so it is refused if somebody else has written since.
    /// </summary>
    public static bool MeansAny(int seen) => seen == -1;

    /// <summary>Attempts a change until one attempt is through; returns its result.</summary>
    /// <param name="tryWrite">
    /// One attempt: it reads the znode, calls <see cref="Courtesy.WaitAsync"/>, and writes. If it has waited, what it
    /// has read is old: then it returns false and writes nothing.
    /// </param>
    /// <param name="isOvertaken">
    /// Tells the refusals after which the next attempt follows, as <see cref="IsOvertaken"/> does.
    /// </param>
    public async ValueTask<T> WriteAsync<T>(
        Func<Courtesy, ValueTask<(bool IsOver, T? Result)>> tryWrite,
        Func<RequestRejectedException, bool> isOvertaken)
    {
        using var courtesy = new Courtesy(client, Line);
        while (true)
        {
            try
            {
                (bool isOver, T? result) = await tryWrite(courtesy).ConfigureAwait(false);
                if (isOver)
                    return result!; // Not null where T is not: the attempt is through.
            }
            catch (RequestRejectedException overtaken) when (isOvertaken(overtaken))
            {
                courtesy.Miss();
            }
        }
    }

    /// <summary>Lets other writers through during one change, and this one through after its losses.</summary>
    internal sealed class Courtesy(ICoordinationClient client, WriterLine line) : IDisposable
    {
        private Contender? _place;
        private int _misses;
        private int _stuckCount;
        private bool _isRefused;
        private bool _isToPause;

        /// <summary>Somebody else has written first.</summary>
        public void Miss()
        {
            _misses++;
            _isToPause = _isRefused || _stuckCount > 0;
        }

        /// <summary>
        /// Lets other writers through, between the read and the write. True if it has waited, so that what was read is
        /// old.
        /// </summary>
        public async ValueTask<bool> WaitAsync(bool isAnybodyInLine, CancellationToken cancellationToken)
        {
            if (_isToPause)
            {
                _isToPause = false;
                TimeSpan most = _isRefused ? MostPause : LeastPause * _stuckCount;
                TimeSpan pause = Jitter.Of(client, _misses, LeastPause, most);
                await client.TimeProvider.DelayAsync(pause, cancellationToken).ConfigureAwait(false);
                return true;
            }

            if (_place is not null || _isRefused || (_misses < MostMisses && !isAnybodyInLine))
                return false;
            (_place, _stuckCount) = await line.StandAsync(cancellationToken).ConfigureAwait(false);
            _isRefused = _place is null;
            return true;
        }

        /// <summary>Lets the next in line through. Waits for nothing.</summary>
        public void Dispose()
        {
            if (_place is not null)
                line.Leave(_place);
        }
    }
}
