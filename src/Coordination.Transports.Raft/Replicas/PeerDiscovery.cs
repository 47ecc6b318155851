using Coordination.Ensemble.Internal;
using Coordination.Transports.Raft.Peers;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Calls <see cref="RaftReplicaOptions.FindPeers"/> for as long as the replica runs, and tells the connections where to
/// dial. An answer changes no members, and nothing waits for one. So it may be late, partial or wrong.
/// </summary>
internal sealed partial class PeerDiscovery : IDisposable
{
    private const int SlowTicks = 3;
    private const int MostTicks = 15;
    private const int TicksBetweenWarnings = 30;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly Func<CancellationToken, Task<IReadOnlyList<RaftPeer>>> _find;
    private readonly byte _self;
    private readonly IPeers _peers;
    private readonly IWorkScheduler _scheduler;
    private readonly ILogger _logger;
    private readonly ITimer _timer;
    private volatile RaftPeer[] _found = [];
    private Call? _pending;
    private long _ticks;
    private long _foundAt;
    private long _silentUntil;
    private bool _isOver;

    private PeerDiscovery(
        RaftReplicaOptions options, Func<CancellationToken, Task<IReadOnlyList<RaftPeer>>> find, IPeers peers)
    {
        (_find, _self, _peers) = (find, options.Replica, peers);
        _scheduler = WorkScheduler.For(options.TimeProvider);
        _logger = SteadyLogger.Apart<RaftReplica>(options.LoggerFactory);
        _timer = options.TimeProvider.CreateOwnTimer(
            static self => ((PeerDiscovery)self!).Tick(), this, TimeSpan.Zero, Interval); // Not null: it is the state.
    }

    /// <summary>The other replicas of the latest answer.</summary>
    public IReadOnlyList<RaftPeer> Found => _found;

    /// <summary>Begins to ask. Returns null if the options have nothing to ask.</summary>
    public static PeerDiscovery? Start(RaftReplicaOptions options, IPeers peers) =>
        options.FindPeers is { } find ? new PeerDiscovery(options, find, peers) : null;

    /// <summary>Passes <see cref="Found"/>. The connections learn of no later answer during the call.</summary>
    public void WithFound(Action<IReadOnlyList<RaftPeer>> use)
    {
        lock (_gate)
            use(_found);
    }

    /// <summary>Cancels a pending call, and does not wait for it.</summary>
    public void Dispose()
    {
        _timer.Dispose();
        lock (_gate)
        {
            _isOver = true;
            if (_pending is { } call)
                Cancel(call);
            _pending = null;
        }
    }

    private void Tick()
    {
        lock (_gate)
        {
            _ticks++;
            if (_pending is { } slow)
                Watch(slow);
            if (_pending is not null || _isOver)
                return;
            Call call = _pending = new Call(_ticks);
            _scheduler.PostApart(new ActionWorkItem(() => _ = AskAsync(call)));
        }
    }

    private void Watch(Call call)
    {
        long ticks = _ticks - call.Tick;
        if (ticks >= SlowTicks)
            Warn($"It has not answered for {(long)(ticks * Interval).TotalSeconds} s.");
        if (ticks == MostTicks)
            Cancel(call);

        // A call that blocks keeps its thread, and every further one would take another.
        if (ticks >= MostTicks && call.HasLeftThread)
            _pending = null;
    }

    private async Task AskAsync(Call call)
    {
        try
        {
            Task<IReadOnlyList<RaftPeer>> asking = _find(call.Cancelled.Token);
            call.HasLeftThread = true;
            Take(call, [.. await asking.ConfigureAwait(false)]);
        }
        catch (Exception error)
        {
            // The application's code may throw any exception. The next call tries again.
            if (!call.Cancelled.IsCancellationRequested)
                Warn($"It has thrown {error.GetType().Name}: {error.Message}", error);
        }

        lock (_gate)
        {
            if (_pending == call)
                _pending = null;
        }
    }

    private void Take(Call call, RaftPeer[] answer)
    {
        RaftPeer[] others = [.. answer.Where(peer => peer.Id != _self).DistinctBy(peer => (peer.Id, peer.Address))];
        RaftPeer[] wrong = Array.FindAll(others, peer => peer.Id is 0 or > RaftReplicaOptions.MostReplicas
            || !PeerAddress.IsValid(peer.Address) || others.Count(other => other.Id == peer.Id) > 1);
        if (wrong.Length > 0)
        {
            Warn($"It has named {string.Join(", ", wrong.Select(peer => $"{peer.Id}={peer.Address}"))}, which is "
                + $"ignored: a replica needs a number from 1 to {RaftReplicaOptions.MostReplicas}, and one host:port.");
        }

        lock (_gate)
        {
            if (_isOver || call.Tick < _foundAt)
                return; // It was given up, and a later call has answered.
            (_foundAt, _found) = (call.Tick, [.. others.Except(wrong)]);
            _peers.Suggest(_found);
        }
    }

    // The callbacks on the token are the application's code. They may block, or throw an exception.
    private void Cancel(Call call) => _scheduler.PostApart(new ActionWorkItem(() =>
    {
        try
        {
            call.Cancelled.Cancel();
        }
        catch (AggregateException error)
        {
            Warn("A callback on its token has thrown an exception.", error);
        }
    }));

    private void Warn(string fault, Exception? error = null)
    {
        lock (_gate)
        {
            if (_isOver || _ticks < _silentUntil)
                return;
            _silentUntil = _ticks + TicksBetweenWarnings;
        }

        Log.Failed(_logger, error, _self, fault);
    }

    /// <summary>One call of the application's function.</summary>
    /// <param name="tick">The tick at which it began.</param>
    private sealed class Call(long tick)
    {
        private volatile bool _hasLeftThread;

        public long Tick => tick;

        /// <summary>Never disposed: the function may use its token at any time.</summary>
        public CancellationTokenSource Cancelled { get; } = new();

        /// <summary>Whether the function has returned its task.</summary>
        public bool HasLeftThread
        {
            get => _hasLeftThread;
            set => _hasLeftThread = value;
        }
    }
}
