using System.Runtime.CompilerServices;
using Coordination.Recipes.Internal;
using Coordination.Recipes.Snapshots;

namespace Coordination.Recipes.Election;

/// <summary>A campaign in the background. It tells whether this process leads, and every change of that.</summary>
/// <remarks>
/// The campaign goes on until it is disposed, through lost sessions and outages. <b>Suspended</b>: the process leads
/// while that is proven. <b>Lost</b>: it does not lead any more, and stands again in the next session. After a
/// <b>pause</b> of the process <see cref="IsLeader"/> is right at once.
/// </remarks>
public sealed class LeaderLatch : IAsyncDisposable
{
    private readonly TimeProvider _clock;
    private readonly CancellationTokenSource _end = new();
    private readonly NewestValue<Told> _newest;
    private readonly Task _campaign;
    private Leadership? _term;

    internal LeaderLatch(LeaderElection election, TimeProvider clock)
    {
        _clock = clock;
        _newest = new NewestValue<Told>(clock);
        _newest.Set(new Told(default));
        _campaign = RunAsync(election);
    }

    /// <summary>Whether this process leads now. It compares clocks and waits for no callback.</summary>
    public bool IsLeader => Leadership is not null;

    /// <summary>The present term; null while this process does not lead.</summary>
    public Leadership? Leadership => Volatile.Read(ref _term) is { IsHeld: true } leadership ? leadership : null;

    /// <summary>
    /// Yields whether this process leads, then every change. A slow reader skips to the newest. The stream ends when
    /// the latch or its client is disposed.
    /// </summary>
    /// <exception cref="ObjectDisposedException">The client's replica in this process has failed.</exception>
    public async IAsyncEnumerable<LeadershipChange> WatchAsync(
        [EnumeratorCancellation] CancellationToken cancellationToken = default)
    {
        await foreach (Told told in _newest.WatchAsync(cancellationToken: cancellationToken).ConfigureAwait(false))
            yield return told.Change;
    }

    /// <summary>
    /// Hands the leadership over to the next candidate, as <see cref="Leadership.HandOverAsync"/> does, and stands
    /// again behind the others. False if this process does not lead, or if there is no other candidate.
    /// </summary>
    public ValueTask<bool> HandOverAsync(CancellationToken cancellationToken = default) =>
        Leadership?.HandOverAsync(cancellationToken) ?? new ValueTask<bool>(false);

    /// <summary>
    /// Ends the campaign and resigns. It waits for the server no longer than the session stands. Idempotent.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        _end.Cancel();
        await _campaign.ConfigureAwait(false);
    }

    private async Task RunAsync(LeaderElection election)
    {
        try
        {
            await election.RunAsLeaderAsync(LeadAsync, _end.Token).ConfigureAwait(false);
        }
        catch (Exception over) when (over is OperationCanceledException or ObjectDisposedException)
        {
            _newest.End(ClientEnd.FailureIn(over, election.Client)); // Asked to end, or the client has ended.
        }
        catch (Exception failure)
        {
            // The campaign has ended by it. Followers get the failure, and so does the call that disposes the latch.
            _newest.End(failure);
            throw;
        }
    }

    private async Task LeadAsync(Leadership leadership, CancellationToken ends)
    {
        Volatile.Write(ref _term, leadership);
        _newest.Set(new Told(new LeadershipChange(IsLeader: true, leadership.FencingToken)));
        try
        {
            await leadership.Resignation.WaitAsync(_clock, Timeout.InfiniteTimeSpan, ends).ConfigureAwait(false);
        }
        finally
        {
            Volatile.Write(ref _term, null);
            _newest.Set(new Told(new LeadershipChange(IsLeader: false, leadership.FencingToken)));
        }
    }

    private sealed record Told(LeadershipChange Change);
}
