using System.Collections.Immutable;
using Coordination.Crush;
using Coordination.Recipes.Diagnostics;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.Placement;

/// <summary>
/// A placement: a map of devices in the tree, by which every process can compute where a key lives. Processes follow
/// the map (<see cref="FollowAsync"/>). Processes with devices join (<see cref="JoinAsync"/>). Operators change the map
/// (<see cref="ApplyAsync"/>, <see cref="ChangeAsync"/>).
/// </summary>
/// <remarks>Any thread may call. The object holds nothing, so there is nothing to dispose.</remarks>
public sealed class PlacementCluster
{
    private readonly ICoordinationClient _client;
    private readonly PlacementOptions _options;
    private readonly ILogger _logger;
    private readonly MapWriter _writer;
    private readonly VersionedWriter _changes;

    internal PlacementCluster(
        ICoordinationClient client, ZPath path, PlacementOptions options, ILoggerFactory? loggers)
    {
        PlacementOptionsValidator.Check(options);
        _client = client;
        _options = new PlacementOptions
        {
            Grace = options.Grace,
            Stagger = options.Stagger,
            MostAbsent = options.MostAbsent,
            AdmitsNewDevices = options.AdmitsNewDevices,
        };
        _logger = LoopLogger.Of<PlacementCluster>(client, loggers);
        Paths = new PlacementPaths(path);
        _writer = new MapWriter(client, Paths);
        _changes = new VersionedWriter(client, Paths.Map);
    }

    /// <summary>The znode below which the map and the devices stand.</summary>
    public ZPath Path => Paths.Root;

    internal PlacementPaths Paths { get; }

    internal TimeProvider Clock => _client.TimeProvider;

    /// <summary>Writes the first map. If there is a map already, it stays.</summary>
    /// <returns>Whether this call wrote it.</returns>
    /// <exception cref="ArgumentException">
    /// The map takes more than <see cref="PlacementLimits.MaxEncodedBytes"/>, or its rule does not end at devices
    /// (<see cref="Rule.EndsAtDevices"/>).
    /// </exception>
    /// <exception cref="RequestRejectedException">The client has no right to create the znodes.</exception>
    /// <exception cref="OutcomeUnknownException">
    /// Ten connections broke at the write. The <c>jute.maxbuffer</c> of a server may be less than the map. Also thrown
    /// if a request is refused after a lost answer.
    /// </exception>
    public async ValueTask<bool> CreateAsync(PlacementMap map, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(map);
        await EnsurePathsAsync(cancellationToken).ConfigureAwait(false);
        if (!PoolRules.EndsAtDevices(map.Crush, map.Pool))
        {
            // Programs offer a map whenever they start. If it is not needed, it may be as it was when it was stored.
            var latest = new ReadOptions { Consistency = ReadConsistency.Linearizable };
            if (await _client.ExistsAsync(Paths.Map, latest, cancellationToken).ConfigureAwait(false) is null)
                PoolRules.CheckEnd(map.Crush, map.Pool);
            return false;
        }

        return await _writer.CreateAsync(map, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Reads the newest map (linearizable), but no devices. You can propose changes with the result.</summary>
    /// <remarks>All devices count as down in the result. To locate keys, use <see cref="FollowAsync"/>.</remarks>
    /// <exception cref="RequestRejectedException"><see cref="ErrorCode.NoNode"/>: there is no map.</exception>
    /// <exception cref="PlacementFormatException">The data of the znode is not a map.</exception>
    public async ValueTask<PlacementSnapshot> ReadAsync(CancellationToken cancellationToken = default) =>
        ToSnapshot(await ReadMapAsync(cancellationToken).ConfigureAwait(false));

    /// <summary>Follows the map and the devices; returns when there is a map and it has been read.</summary>
    /// <exception cref="OperationCanceledException">The token was cancelled first.</exception>
    /// <exception cref="RequestRejectedException">The znodes may not be read.</exception>
    public async ValueTask<PlacementFollower> FollowAsync(CancellationToken cancellationToken = default)
    {
        var follower = new PlacementFollower(_client, Paths, _logger);
        try
        {
            await follower.Snapshots.NextAsync(seen: null, cancellationToken).ConfigureAwait(false);
            return follower;
        }
        catch
        {
            await follower.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Joins as a process with devices, or as one that only helps to keep the map in step with the devices. Returns
    /// when there is a map and it has been read.
    /// </summary>
    /// <exception cref="OperationCanceledException">The token was cancelled first.</exception>
    /// <exception cref="RequestRejectedException">The znodes may not be read.</exception>
    public async ValueTask<PlacementMember> JoinAsync(CancellationToken cancellationToken = default)
    {
        PlacementFollower follower = await FollowAsync(cancellationToken).ConfigureAwait(false);
        return new PlacementMember(_client, this, follower, _options, _logger);
    }

    /// <summary>Makes a proposed change if the map has not changed since the proposal.</summary>
    /// <remarks>A map that was deleted and created again before the call has changed, whatever its version.</remarks>
    /// <returns>The version of the znode that the change made.</returns>
    /// <exception cref="RequestRejectedException">
    /// <see cref="ErrorCode.BadVersion"/>: the map has changed since, and this call changed nothing. Propose the change
    /// again, or use <see cref="ChangeAsync"/>, which does so by itself.
    /// </exception>
    /// <exception cref="OutcomeUnknownException">
    /// The answer was lost, and more than <see cref="PlacementLimits.RememberedChanges"/> changes came since. After a
    /// lost answer alone the call finds out by itself whether the change was made. Also thrown if ten connections broke
    /// at the write. The <c>jute.maxbuffer</c> of a server may be less than the map. Also thrown if a request is
    /// refused after a lost answer.
    /// </exception>
    /// <exception cref="ArgumentException">
    /// The map takes more than <see cref="PlacementLimits.MaxEncodedBytes"/>.
    /// </exception>
    public ValueTask<int> ApplyAsync(PlacementProposal proposal, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(proposal);
        return CheckAndWriteAsync(proposal, cancellationToken);
    }

    /// <summary>
    /// Changes the map. If others change it meanwhile, the change is made again on their map. A caller that has lost to
    /// others a few times stands in line, and the others let it through.
    /// </summary>
    /// <param name="change">
    /// Returns the changed map. It may be called several times. If it returns the map that it was given, nothing is
    /// written.
    /// </param>
    /// <param name="cancellationToken">Ends the attempts. The change may have been made then.</param>
    /// <returns>The change that was made, with the data that it moves.</returns>
    /// <exception cref="RequestRejectedException"><see cref="ErrorCode.NoNode"/>: there is no map.</exception>
    /// <exception cref="OutcomeUnknownException">As with <see cref="ApplyAsync"/>.</exception>
    /// <exception cref="CrushEditException">The change is refused.</exception>
    public async ValueTask<PlacementProposal> ChangeAsync(
        Func<PlacementMap, PlacementMap> change, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(change);
        return await _changes.WriteAsync<PlacementProposal>(
            courtesy => TryChangeAsync(courtesy, change, cancellationToken),
            static overtaken => overtaken.Code == ErrorCode.BadVersion).ConfigureAwait(false);
    }

    private async ValueTask<(bool IsOver, PlacementProposal? Result)> TryChangeAsync(
        VersionedWriter.Courtesy courtesy, Func<PlacementMap, PlacementMap> change, CancellationToken cancellationToken)
    {
        ZNode znode = await ReadMapAsync(cancellationToken).ConfigureAwait(false);
        bool isAnybodyInLine = await RepeatedCall.UntilAnsweredAsync(
            _client, token => _changes.Line.IsAnybodyThereAsync(znode.Stat, token), PassingRefusal.Is,
            cancellationToken).ConfigureAwait(false);
        if (await courtesy.WaitAsync(isAnybodyInLine, cancellationToken).ConfigureAwait(false))
            return (false, null);
        PlacementProposal proposal = ToSnapshot(znode).Propose(change);
        if (proposal.After != proposal.Before)
            await WriteAsync(proposal, cancellationToken).ConfigureAwait(false);
        return (true, proposal);
    }

    // A write can check only the version, which begins at 0 again if the map is deleted and created again.
    private async ValueTask<int> CheckAndWriteAsync(PlacementProposal proposal, CancellationToken cancellationToken)
    {
        var latest = new ReadOptions { Consistency = ReadConsistency.Linearizable };
        Stat? now = await RepeatedCall.UntilAnsweredAsync(
            _client, token => _client.ExistsAsync(Paths.Map, latest, token), PassingRefusal.Is, cancellationToken)
            .ConfigureAwait(false);
        if (now?.Mzxid != proposal.Mzxid)
            throw CoordinationException.For(now is null ? ErrorCode.NoNode : ErrorCode.BadVersion, Paths.Map);
        return await WriteAsync(proposal, cancellationToken).ConfigureAwait(false);
    }

    private ValueTask<int> WriteAsync(PlacementProposal proposal, CancellationToken cancellationToken) =>
        _writer.ReplaceAsync(proposal.After.Succeeding(proposal.Before), proposal.Version, cancellationToken);

    private static PlacementSnapshot ToSnapshot(in ZNode znode) => new(
        PlacementMapCodec.Decode(znode.Data.Span), znode.Stat.Version, znode.Stat.Mzxid,
        ImmutableSortedDictionary<int, DeviceView>.Empty);

    private ValueTask<ZNode> ReadMapAsync(CancellationToken cancellationToken) => RepeatedCall.UntilAnsweredAsync(
        _client,
        token => _client.GetAsync(Paths.Map, new ReadOptions { Consistency = ReadConsistency.Linearizable }, token),
        PassingRefusal.Is,
        cancellationToken);

    internal async ValueTask EnsurePathsAsync(CancellationToken cancellationToken)
    {
        foreach (ZPath path in (ZPath[])[Paths.Devices, Paths.Up])
        {
            await RepeatedCall.UntilAnsweredAsync(
                _client,
                async token =>
                {
                    await _client.EnsurePathAsync(path, cancellationToken: token).ConfigureAwait(false);
                    return true;
                },
                PassingRefusal.Is,
                cancellationToken).ConfigureAwait(false);
        }
    }
}
