using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Leases;

/// <summary>
/// The token that tells a holder of its loss. It is cancelled when the session is lost or the loss is declared, but not
/// after the lease was given back. Each token is cancelled on a thread of its own, so a slow callback of one holder
/// does not delay the others.
/// </summary>
internal sealed partial class LossSignal : IThreadPoolWorkItem
{
    private readonly CancellationTokenSource _own = new();
    private readonly CancellationTokenSource _source = new();
    private readonly IWorkScheduler _scheduler;
    private readonly ILogger _logger;
    private readonly IOwnLoss? _loss;
    private readonly CancellationToken _sessionLost;
    private readonly CancellationTokenRegistration _session;
    private int _isStopped;

    /// <summary>Tells of a loss only when it is declared: no session ends the lease.</summary>
    public LossSignal(ICoordinationClient client, ILogger logger)
    {
        _scheduler = WorkScheduler.For(client.TimeProvider);
        _logger = logger;
        Token = _source.Token;
    }

    public LossSignal(ICoordinationClient client, ICoordinationSession session, ILogger logger)
        : this(client, logger)
    {
        _loss = session as IOwnLoss;
        _sessionLost = session.OwnLost();
        // Not null: it is the state handed over.
        _session = _sessionLost.UnsafeRegister(static state => ((LossSignal)state!).OnSessionLost(), this);
    }

    public CancellationToken Token { get; }

    /// <summary>Tells of a loss although the session stands.</summary>
    public void Declare()
    {
        _session.Unregister(); // A lost lease may never be given back, and the session may stand for months.
        _scheduler.PostApart(this);
    }

    /// <summary>
    /// Brings a new signal up to date, before anybody has its token. Then no callback can run, so the token of a lease
    /// that is lost already is cancelled at once.
    /// </summary>
    public void CatchUp(bool isGivenUp, bool isLost)
    {
        if (isGivenUp)
        {
            Stop();
        }
        else if (isLost || _sessionLost.IsCancellationRequested)
        {
            _session.Unregister();
            _own.Cancel();
            _source.Cancel();
        }
    }

    /// <summary>The lease was given back: the token is not cancelled after this.</summary>
    public void Stop()
    {
        Volatile.Write(ref _isStopped, 1);
        _session.Unregister();
    }

    /// <summary>
    /// Cancels another token that the application sees, on a thread of its own. Exceptions of its callbacks are logged.
    /// </summary>
    public void Tell(CancellationTokenSource source) => _scheduler.PostApart(new Telling(source, _logger));

    /// <summary>
    /// Cancels another token on a loss too, without waiting for the callbacks on this one. Dispose the registration
    /// before the source.
    /// </summary>
    public CancellationTokenRegistration AlsoTell(CancellationTokenSource source) =>
        _own.Token.UnsafeRegister(_ => Tell(source), null);

    void IThreadPoolWorkItem.Execute()
    {
        if (Volatile.Read(ref _isStopped) != 0)
            return;
        _own.Cancel();
        new Telling(_source, _logger).Execute();
    }

    private void OnSessionLost()
    {
        if (_loss is not null)
            _loss.TellApart(this);
        else
            _scheduler.PostApart(this);
    }

    private sealed class Telling(CancellationTokenSource source, ILogger logger) : IThreadPoolWorkItem
    {
        public void Execute()
        {
            try
            {
                source.Cancel();
            }
            catch (AggregateException failure)
            {
                // Callbacks belong to the application. Their exceptions must not end the process.
                Log.LostCallbackFailed(logger, failure);
            }
            catch (ObjectDisposedException)
            {
                // The work that the token was to end is over already.
            }
        }
    }
}
