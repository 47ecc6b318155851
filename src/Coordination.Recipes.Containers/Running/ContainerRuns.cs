using System.Runtime.CompilerServices;
using Coordination.Recipes.Caching;
using Coordination.Recipes.Containers.Running.Deciding;
using Coordination.Recipes.Containers.Running.Documents;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;

namespace Coordination.Recipes.Containers.Running;

/// <summary>
/// Asks hosts to run containers. On each host a <see cref="ContainerRunner"/> carries the requests out, and reports the
/// state of each container.
/// </summary>
/// <remarks>
/// A request stays until it is taken back, also if this process ends. With a <see cref="ContainerClaim.Znode"/> the
/// container ends with its claim.
/// </remarks>
/// <example><code>
/// ContainerRuns runs = client.ContainerRuns();
/// await runs.RequestAsync("host-1", new ContainerRequest
/// {
///     Name = "web-1",
///     Spec = new ContainerSpec { Image = image, Limits = new ContainerLimits { CpuMillis = 500 } },
/// });
/// ContainerRun? web = await runs.WaitUntilSettledAsync("host-1", "web-1");
/// Console.WriteLine($"{web?.State} {web?.Report?.Problem}");
/// </code></example>
public sealed class ContainerRuns
{
    private static readonly ReadOptions Newest = new() { Consistency = ReadConsistency.Linearizable };

    private readonly ICoordinationClient _client;
    private readonly RunPaths _paths;

    internal ContainerRuns(ICoordinationClient client, ZPath path)
    {
        _client = client;
        _paths = new RunPaths(path);
    }

    /// <summary>The znode below which the requests stand.</summary>
    public ZPath Path => _paths.Root;

    /// <summary>
    /// Asks a host to run a container, or changes what was asked under the same name. The call returns when the
    /// ensemble has the request. The host need not have a runner yet.
    /// </summary>
    /// <param name="host">The name of the host.</param>
    /// <param name="request">The request.</param>
    /// <param name="cancellationToken">Ends the call. The ensemble may or may not have the request then.</param>
    /// <returns>The change of the tree: see <see cref="ContainerRun.Revision"/>.</returns>
    /// <exception cref="ArgumentException">The request is not valid. That includes a limit below 1, a
    /// <c>BlockWeight</c> outside 10 to 1000, a rate without a <c>BlockDevice</c>, and a negative <c>StopTimeout</c>
    /// other than <see cref="Timeout.InfiniteTimeSpan"/>.</exception>
    /// <exception cref="InvalidOperationException">The present request of that name belongs to a claim with a greater
    /// fencing token.</exception>
    /// <exception cref="RequestRejectedException">This process has no right to ask.</exception>
    /// <exception cref="OutcomeUnknownException">The ensemble may have the request.</exception>
    public ValueTask<Zxid> RequestAsync(
        string host, ContainerRequest request, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(host);
        ArgumentNullException.ThrowIfNull(request);
        if ((request.FindFault() ?? LimitRule.FindFault(request.Spec)) is { } fault)
            throw new ArgumentException(fault, nameof(request));
        ZPath path = _paths.Requests(host) / request.Name;
        byte[] data = RunCodec.Write(request);
        return RepeatedCall.WriteAsync(
            _client, token => WriteAsync(path, data, request, token), PassingRefusal.Is, cancellationToken);
    }

    /// <summary>
    /// Takes a request back, and waits until the host has removed the container. If the host has no runner, the call
    /// does not wait: the next runner of the host removes the container. If the deletion has to be repeated, as after a
    /// lost answer, the call looks first, and leaves a request that was written since.
    /// </summary>
    /// <param name="host">The name of the host.</param>
    /// <param name="name">The name of the container.</param>
    /// <param name="cancellationToken">
    /// Ends the call. The request may or may not be taken back then. If it is, the removal goes on.
    /// </param>
    /// <exception cref="RequestRejectedException">This process has no right to take the request back.</exception>
    /// <exception cref="OutcomeUnknownException">The request may be taken back, but a later step was refused.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The client was disposed. The request may be taken back.</exception>
    public async ValueTask RemoveAsync(string host, string name, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(host);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        await DeleteAsync(_paths.Requests(host) / name, cancellationToken).ConfigureAwait(false);
        await WaitUntilRemovedAsync(host, name, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Does the same as <see cref="RemoveAsync"/>, unless the request belongs to a later claim. So a scheduler that was
    /// replaced, and does not know it yet, cannot take back the requests of its successor.
    /// </summary>
    /// <param name="host">The name of the host.</param>
    /// <param name="name">The name of the container.</param>
    /// <param name="fencingToken">The <see cref="ContainerClaim.FencingToken"/> of the caller's claim.</param>
    /// <param name="cancellationToken">
    /// Ends the call. The request may or may not be taken back then. If it is, the removal goes on.
    /// </param>
    /// <exception cref="InvalidOperationException">The present request of that name belongs to a claim with a greater
    /// fencing token. It stays.</exception>
    /// <exception cref="RequestRejectedException">This process has no right to take the request back.</exception>
    /// <exception cref="OutcomeUnknownException">The request may be taken back, but a later step was refused.
    /// </exception>
    /// <exception cref="ObjectDisposedException">The client was disposed. The request may be taken back.</exception>
    public async ValueTask RemoveClaimedAsync(
        string host, string name, long fencingToken, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(host);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ZPath path = _paths.Requests(host) / name;
        await RepeatedDeletion.RunAsync(
            _client, deletion => DeleteClaimedAsync(path, fencingToken, deletion, cancellationToken), cancellationToken)
            .ConfigureAwait(false);
        await WaitUntilRemovedAsync(host, name, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>
    /// Waits until a container runs, has ended for good, or was refused. While a failed start is repeated, the call
    /// goes on waiting.
    /// </summary>
    /// <param name="host">The name of the host.</param>
    /// <param name="name">The name of the container.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    /// <returns>The container as it is then; null if nobody asks for it.</returns>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client was disposed.</exception>
    public async ValueTask<ContainerRun?> WaitUntilSettledAsync(
        string host, string name, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(host);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ContainerRunState? seen = null;
        using IDisposable waiting = ReportWait(host, $"the container '{name}' to settle", () => seen);
        // A server without a quorum may not know the request.
        await RepeatedCall.UntilAnsweredAsync(
            _client, token => _client.SyncAsync(Path, options: null, token), PassingRefusal.Is, cancellationToken)
            .ConfigureAwait(false);
        await foreach (ContainerRunView view in WatchOneAsync(host, name, cancellationToken).ConfigureAwait(false))
        {
            ContainerRun? run = view.Find(host, name);
            seen = run?.State;
            if (run is null || run.Revision == Zxid.None)
                return null;
            if (run.IsSettled)
                return run;
        }

        throw new ObjectDisposedException(nameof(CoordinationClient));
    }

    /// <summary>Returns what all hosts are asked to run, and what they report.</summary>
    /// <exception cref="RequestRejectedException">This process has no right to read it.</exception>
    public async ValueTask<ContainerRunView> GetAsync(CancellationToken cancellationToken = default)
    {
        ZnodeCache cache = await _client.CacheAsync(Path, options: null, cancellationToken).ConfigureAwait(false);
        await using (cache.ConfigureAwait(false))
            return new ContainerRunView(_paths, cache.Current);
    }

    /// <summary>
    /// Yields what all hosts are asked to run and what they report, then a new view after every change. A slow reader
    /// skips to the newest. If the client is disposed, the stream ends without an error.
    /// </summary>
    /// <exception cref="RequestRejectedException">This process has no right to read it.</exception>
    /// <exception cref="OperationCanceledException">The token was cancelled.</exception>
    /// <exception cref="ObjectDisposedException">The client's replica in this process has failed.</exception>
    public IAsyncEnumerable<ContainerRunView> WatchAsync(CancellationToken cancellationToken = default) =>
        WatchAsync(Path, options: null, cancellationToken);

    private async ValueTask WaitUntilRemovedAsync(string host, string name, CancellationToken cancellationToken)
    {
        try
        {
            bool isDone;
            do
                isDone = await FollowRemovalAsync(host, name, cancellationToken).ConfigureAwait(false);
            while (!isDone);
        }
        catch (RequestRejectedException late)
        {
            throw LateRefusal.Of(late);
        }
    }

    /// <summary>Waits for the removal. Returns false if the wait must begin anew, as a runner has come.</summary>
    /// <remarks>A view leaves out the znodes that the client has no right to read. A read of them throws.</remarks>
    private async ValueTask<bool> FollowRemovalAsync(string host, string name, CancellationToken cancellationToken)
    {
        ContainerRunState? seen = null;
        ZPath report = _paths.Reports(host) / name;
        using IDisposable waiting = ReportWait(host, $"the container '{name}' to be removed", () => seen);
        await foreach (ContainerRunView view in WatchOneAsync(host, name, cancellationToken).ConfigureAwait(false))
        {
            if (view.Find(host, name) is not { } left)
            {
                // A readable report is newer than the view, unless its parent hides it.
                if (await IsThereAsync(report, cancellationToken).ConfigureAwait(false))
                    await IsThereAsync(report.Parent, cancellationToken).ConfigureAwait(false);
                return true;
            }

            if (left.Revision != Zxid.None)
                return true; // Somebody may ask for it again meanwhile.
            seen = left.State;
            if (left.State != ContainerRunState.Unknown || view.Hosts.Contains(host))
                continue;
            if (await IsThereAsync(_paths.Runner(host), cancellationToken).ConfigureAwait(false))
                return false;
            await DeleteAsync(report, cancellationToken).ConfigureAwait(false);
            return true;
        }

        throw new ObjectDisposedException(nameof(CoordinationClient));
    }

    /// <summary>Reads the data, as <c>exists</c> needs no right in Apache ZooKeeper before 3.8.4.</summary>
    /// <exception cref="RequestRejectedException">The znode exists, and the client has no right to read it.</exception>
    private async ValueTask<bool> IsThereAsync(ZPath path, CancellationToken cancellationToken) =>
        await RepeatedCall.UntilAnsweredAsync(
            _client, token => _client.TryGetAsync(path, token), PassingRefusal.Is, cancellationToken)
            .ConfigureAwait(false) is not null;

    private IDisposable ReportWait(string host, string what, Func<ContainerRunState?> see) => new WaitReport(
        _client, _paths.Host(host), ContenderId.Default, what, LoopLogger.Of<ContainerRuns>(_client, factory: null),
        () => new ValueTask<string?>(ReasonOf(see())), isUsual: () => see() != ContainerRunState.Unknown).Begin();

    private static string? ReasonOf(ContainerRunState? seen) => seen switch
    {
        null => null,
        ContainerRunState.Unknown =>
            "the host has no runner, its engine does not answer, inspections fail, or the request is hidden from it",
        _ => $"its state is {seen}",
    };

    /// <summary>Follows one container and the runner of its host. It neither lists nor reads the others.</summary>
    private IAsyncEnumerable<ContainerRunView> WatchOneAsync(
        string host, string name, CancellationToken cancellationToken)
    {
        (ZPath root, ZPath requests, ZPath reports) = (_paths.Host(host), _paths.Requests(host), _paths.Reports(host));
        HashSet<ZPath> needed = [root, _paths.Runner(host), requests, requests / name, reports, reports / name];
        return WatchAsync(root, CacheOptions.Only(needed), cancellationToken);
    }

    private async IAsyncEnumerable<ContainerRunView> WatchAsync(
        ZPath path, CacheOptions? options, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        ZnodeCache cache = await _client.CacheAsync(path, options, cancellationToken).ConfigureAwait(false);
        await using (cache.ConfigureAwait(false))
        {
            await foreach (CacheSnapshot snapshot in cache.WatchAsync(cancellationToken).ConfigureAwait(false))
                yield return new ContainerRunView(_paths, snapshot);
        }
    }

    private async ValueTask<Zxid> WriteAsync(
        ZPath path, byte[] data, ContainerRequest request, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                ICoordinationTransaction change = request.Claim is null
                    ? _client.Transaction() : await FenceAsync(path, cancellationToken).ConfigureAwait(false);

                // An old answer may show the same request, although another client has changed it.
                if (await _client.TryGetAsync(path, Newest, cancellationToken).ConfigureAwait(false) is not { } present)
                    return await CreateAsync(path, data, request, cancellationToken).ConfigureAwait(false);
                if (present.Data.Span.SequenceEqual(data))
                    return present.Stat.Mzxid;
                CheckClaim(RunCodec.ReadRequest(present), request.Claim?.FencingToken);
                IReadOnlyList<OperationResult> results = await change.Set(path, data, present.Stat.Version)
                    .CommitAsync(options: null, cancellationToken).ConfigureAwait(false);
                return results[^1].Stat.GetValueOrDefault().Mzxid;
            }
            catch (RequestRejectedException overtaken) when (
                overtaken.Code is ErrorCode.NodeExists or ErrorCode.BadVersion)
            {
                // Somebody else has written it: look again.
            }
            catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
            {
                // It stays without requests too, as a sign that this is the tree of the host.
                await ContainerParent.EnsureAsync(_client, path.Parent, CreateMode.Persistent, cancellationToken)
                    .ConfigureAwait(false);
            }
        }
    }

    /// <summary>Creates a request. With a claim, it raises the parent's version for <see cref="FenceAsync"/>.</summary>
    private async ValueTask<Zxid> CreateAsync(
        ZPath path, byte[] data, ContainerRequest request, CancellationToken cancellationToken)
    {
        if (request.Claim is null)
            return (await _client.CreateWithStatAsync(path, data, cancellationToken).ConfigureAwait(false)).Stat.Czxid;

        // Both operations have one zxid, and older servers omit the stat of the create (ZOOKEEPER-4026).
        IReadOnlyList<OperationResult> results = await _client.Transaction().Set(path.Parent, data: default)
            .Create(path, data).CommitAsync(options: null, cancellationToken).ConfigureAwait(false);
        return results[0].Stat.GetValueOrDefault().Mzxid;
    }

    /// <summary>
    /// Begins a transaction that fails if a request with a claim is created on the host from now on. Call it before the
    /// request is read. The version of the request is not enough: if it is deleted and made again, it may be the same.
    /// </summary>
    private async ValueTask<ICoordinationTransaction> FenceAsync(ZPath path, CancellationToken cancellationToken)
    {
        Stat? parent = await _client.ExistsAsync(path.Parent, options: null, cancellationToken).ConfigureAwait(false);
        return _client.Transaction().Check(path.Parent, parent?.Version ?? 0);
    }

    private static void CheckClaim(RunWish present, long? fencingToken)
    {
        if (fencingToken < present.Request?.Claim?.FencingToken)
        {
            throw new InvalidOperationException(
                $"The container '{present.Name}' is asked for by a later claim, '{present.Request?.Claim?.Id}'.");
        }
    }

    /// <summary>Deletes a request unless it belongs to a later claim. Returns whether it did.</summary>
    private async ValueTask<bool> DeleteClaimedAsync(
        ZPath path, long fencingToken, RepeatedDeletion deletion, CancellationToken cancellationToken)
    {
        while (true)
        {
            ICoordinationTransaction change = await FenceAsync(path, cancellationToken).ConfigureAwait(false);

            // An old answer may show no request, or that of an earlier claim.
            if (await _client.TryGetAsync(path, Newest, cancellationToken).ConfigureAwait(false) is not { } present)
                return false;
            CheckClaim(RunCodec.ReadRequest(present), fencingToken);
            if (!deletion.TryBegin(present.Stat))
                return false;
            try
            {
                await change.Delete(path, present.Stat.Version).CommitAsync(options: null, cancellationToken)
                    .ConfigureAwait(false);
                return true;
            }
            catch (RequestRejectedException overtaken) when (
                overtaken.Code is ErrorCode.NoNode or ErrorCode.BadVersion)
            {
                // Somebody else has changed or deleted it: look again.
            }
        }
    }

    private ValueTask<bool> DeleteAsync(ZPath path, CancellationToken cancellationToken) =>
        RepeatedDeletion.RunAsync(
            _client, deletion => DeleteAsync(path, deletion, cancellationToken), cancellationToken);

    private async ValueTask<bool> DeleteAsync(
        ZPath path, RepeatedDeletion deletion, CancellationToken cancellationToken) =>
        await _client.ExistsAsync(path, Newest, cancellationToken).ConfigureAwait(false) is { } present
        && deletion.TryBegin(present)
        && await _client.DeleteRecursiveAsync(path, options: null, cancellationToken).ConfigureAwait(false);
}
