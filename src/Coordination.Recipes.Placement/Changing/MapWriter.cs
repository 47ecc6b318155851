using System.Runtime.CompilerServices;
using Coordination.Internal;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Placement;

/// <summary>Writes the map exactly once, and only over the version that it was made from, whatever answers are
/// lost.</summary>
/// <remarks>
/// The idea: every change has a name, and the map remembers the newest names. After a lost answer the same bytes are
/// written again over the same version. At most one of the two writes can succeed, as the version moves on. If the
/// second is refused, the names in the map tell whether the first has succeeded.
/// </remarks>
internal sealed class MapWriter(ICoordinationClient client, PlacementPaths paths)
{
    // Names must not repeat within a session. All writers of a client share its session, and a client may hand it on to
    // another one. So each client begins to count at its own time.
    private static readonly ConditionalWeakTable<ICoordinationClient, StrongBox<long>> Numbers = [];

    /// <returns>The version that this change made.</returns>
    /// <exception cref="RequestRejectedException">
    /// <see cref="ErrorCode.BadVersion"/>: the map has changed since, and this call changed nothing.
    /// </exception>
    /// <exception cref="OutcomeUnknownException">
    /// An answer was lost, and the map no longer remembers this change, or a later request was refused. Or the
    /// write breaks every connection.
    /// </exception>
    public async ValueTask<int> ReplaceAsync(PlacementMap map, int version, CancellationToken cancellationToken)
    {
        int expected = PlantedBugs.IsOn(PlantedPlacementBugs.WritesBlindly) ? -1 : version;
        await WriteAsync(
            map, version, bytes => client.SetAsync(paths.Map, bytes, expected, null, cancellationToken).AsTask(),
            cancellationToken).ConfigureAwait(false);
        return version + 1;
    }

    /// <summary>Creates the map if there is none.</summary>
    /// <returns>Whether this call has created it.</returns>
    /// <exception cref="OutcomeUnknownException">As for <see cref="ReplaceAsync"/>.</exception>
    public async ValueTask<bool> CreateAsync(PlacementMap map, CancellationToken cancellationToken)
    {
        try
        {
            await WriteAsync(
                map, -1, bytes => client.CreateAsync(paths.Map, bytes, cancellationToken: cancellationToken).AsTask(),
                cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (RequestRejectedException exists) when (exists.Code == ErrorCode.NodeExists)
        {
            return false;
        }
    }

    /// <summary>Writes over a version, which is -1 for no map. Throws a conflict only if nothing was written.</summary>
    private async ValueTask WriteAsync(
        PlacementMap map, int version, Func<byte[], Task> write, CancellationToken cancellationToken)
    {
        PlacementMap.ChangeId change = NextChange();
        byte[] bytes = PlacementMapCodec.Encode(map.Remembering(change));
        bool mayBeDone = false;
        var broken = new BrokenConnections();
        while (true)
        {
            try
            {
                await write(bytes).ConfigureAwait(false);
                return;
            }
            catch (RequestRejectedException conflict) when (
                mayBeDone && conflict.Code is ErrorCode.BadVersion or ErrorCode.NodeExists)
            {
                if (!PlantedBugs.IsOn(PlantedPlacementBugs.ChangesTwice)
                    && await IsRememberedAsync(change, version, cancellationToken).ConfigureAwait(false))
                    return;
                throw;
            }
            catch (RequestRejectedException busy) when (PassingRefusal.Is(busy))
            {
                await PassingRefusal.PassAsync(client, cancellationToken).ConfigureAwait(false);
            }
            catch (RequestRejectedException late) when (mayBeDone)
            {
                throw LateRefusal.Of(late);
            }
            catch (Exception lost) when (lost is OutcomeUnknownException or SessionExpiredException)
            {
                mayBeDone |= lost is not SessionExpiredException { MayHaveHappened: false };
                if (broken.Note(lost, paths.Map, bytes.Length) is { } hopeless)
                    throw hopeless;
                await PassingRefusal.PassFailureAsync(client, lost, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    private async ValueTask<bool> IsRememberedAsync(
        PlacementMap.ChangeId change, int version, CancellationToken cancellationToken)
    {
        var newest = new ReadOptions { Consistency = ReadConsistency.Linearizable };
        ZNode znode = await LateRefusal.GuardAsync(RepeatedCall.UntilAnsweredAsync(
            client, token => client.GetAsync(paths.Map, newest, token), PassingRefusal.Is, cancellationToken))
            .ConfigureAwait(false);
        PlacementMap now = PlacementMapCodec.Decode(znode.Data.Span);
        if (now.Changes.Contains(change))
            return true;
        return znode.Stat.Version <= version + PlacementLimits.RememberedChanges
            ? false : throw new OutcomeUnknownException(ErrorCode.BadVersion, paths.Map);
    }

    private PlacementMap.ChangeId NextChange() => new(
        client.Session.Id.Value, Interlocked.Increment(ref CounterOf(client).Value));

    private static StrongBox<long> CounterOf(ICoordinationClient client) =>
        Numbers.GetValue(client, static client => new StrongBox<long>(client.TimeProvider.GetTimestamp()));
}
