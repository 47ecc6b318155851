using Coordination.Recipes.Internal;
using Coordination.Recipes.Naming;
using Coordination.Recipes.Naming.Choosing;

namespace Coordination.Hosting;

/// <summary>The instances of one name: those of the newest view, and those in an <see cref="OutageGrace"/>.</summary>
internal sealed class FollowedService : IAsyncDisposable
{
    private readonly ICoordinationClient _client;
    private readonly Action<FollowedService> _onChanged;
    private readonly OutageGrace _grace = new();
    private readonly CancellationTokenSource _stop = new();
    private readonly Lock _sync = new();
    private readonly long _begin;

    // Service discovery keeps its endpoints until it is told of a change, so the end of the grace needs a timer.
    private readonly ITimer _timer;
    private readonly Task _loop;
    private ServiceView _view;

    public FollowedService(ICoordinationClient client, string name, Action<FollowedService> onChanged)
    {
        _client = client;
        _onChanged = onChanged;
        _view = new ServiceView(name, default);
        _begin = client.TimeProvider.GetTimestamp();
        _timer = client.TimeProvider.CreateTimer(
            _ => Settle(isChanged: false), state: null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        _loop = ConnectionStates.FollowAsync(client, Note, _stop.Token);
    }

    private TimeSpan Now => _client.TimeProvider.GetElapsedTime(_begin);

    public ServiceInstance[] GetInstances()
    {
        lock (_sync)
            return [.. _view.Instances, .. _grace.Missing];
    }

    public void Take(ServiceView view)
    {
        lock (_sync)
        {
            TimeSpan now = Now;
            foreach ((ServiceInstance? old, ServiceInstance? fresh) in view.DifferencesFrom(_view))
                _grace.Change(old, fresh, now);
            _view = view;
        }

        Settle(isChanged: true);
    }

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _loop.ConfigureAwait(false);
        await _timer.DisposeAsync().ConfigureAwait(false);
    }

    private void Note(ConnectionState state)
    {
        lock (_sync)
            _grace.Note(state, Now);
        Settle(isChanged: false);
    }

    /// <summary>Ends the grace, or sets the timer for its end. Then reports a change if there is one.</summary>
    private void Settle(bool isChanged)
    {
        lock (_sync)
        {
            TimeSpan now = Now;
            isChanged |= _grace.EndIfDue(now).Length > 0;
            if (_grace.DueAt is { } due)
                _timer.Change(due - now, Timeout.InfiniteTimeSpan);
        }

        if (isChanged)
            _onChanged(this);
    }
}
