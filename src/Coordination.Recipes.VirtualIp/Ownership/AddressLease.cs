using Coordination.Internal;
using Coordination.Recipes.Election;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Ownership;

/// <summary>The ownership of a virtual IP, from the moment at which this process has taken it over.</summary>
internal sealed partial class AddressLease : ILease, IThreadPoolWorkItem
{
    private readonly ILease _proof;
    private readonly IWorkScheduler _scheduler;
    private readonly ILogger _logger;
    private readonly Func<ValueTask> _release;
    private readonly CancellationTokenSource _lost = new();
    private readonly CancellationTokenRegistration _loss;
    private volatile bool _isOver;
    private int _isReleased;

    /// <param name="proof">The arbiter's proof.</param>
    /// <param name="clock">The clock of the virtual IP.</param>
    /// <param name="logger">The log, for callbacks that throw.</param>
    /// <param name="release">Gives the addresses up once.</param>
    public AddressLease(ILease proof, TimeProvider clock, ILogger logger, Func<ValueTask> release)
    {
        _proof = proof;
        _scheduler = WorkScheduler.For(clock);
        _logger = logger;
        _release = release;
        Lost = _lost.Token;
        // The leadership tells its loss without a thread of the application's pool.
        _loss = proof is Leadership leadership ? leadership.AlsoTell(_lost) : default;
    }

    public long FencingToken => _proof.FencingToken;

    public long ValidUntil => _isOver ? Timestamps.LongAgo : _proof.ValidUntil;

    public bool IsHeld => !_isOver && _proof.IsHeld;

    public CancellationToken Lost { get; }

    /// <summary>The ownership has ended. Whoever relies on it is told.</summary>
    public void End()
    {
        if (_isOver)
            return;
        _isOver = true;
        _loss.Unregister();
        _scheduler.PostApart(this);
    }

    /// <summary>Gives the address up, and stands by again. After a loss there is nothing to do. Idempotent.</summary>
    public ValueTask DisposeAsync() =>
        IsHeld && Interlocked.Exchange(ref _isReleased, 1) == 0 ? _release() : default;

    // Callbacks belong to the application. Their exceptions must not end the process.
    void IThreadPoolWorkItem.Execute()
    {
        try
        {
            _lost.Cancel();
        }
        catch (AggregateException failure)
        {
            Log.LostCallbackFailed(_logger, failure);
        }
    }
}
