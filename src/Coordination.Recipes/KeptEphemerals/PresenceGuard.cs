using Coordination.Internal;

namespace Coordination.Recipes.KeptEphemerals;

/// <summary>
/// Guards transactions by the znode of a <see cref="PresentZnode"/>. It costs no read, unlike the guard of a
/// <see cref="PresenceLease"/>: the server compares the znode's version with the last one seen, and the client sends
/// the transaction only in the znode's session. A later incarnation begins with another version if it replaces the
/// znode: see <see cref="OwnZnode"/>.
/// </summary>
internal sealed class PresenceGuard(ICoordinationClient client, ZPath path)
{
    // No znode has this version, so a check of it refuses the transaction.
    private const int NoVersion = int.MinValue;

    private Place? _place;

    /// <summary>The last look has found all as wanted.</summary>
    public void Confirm(SessionId session, int version) => Volatile.Write(ref _place, new Place(session, version));

    /// <summary>The last look has found something to do.</summary>
    public void Forget() => Volatile.Write(ref _place, null);

    /// <summary>Makes a transaction happen only while this presence has the znode.</summary>
    /// <returns>False if it is not known to have the znode in the present session. Then nothing was added. After a
    /// <see cref="PresentZnode.SetAsync"/> it is known.</returns>
    public bool TryAddTo(ICoordinationTransaction transaction)
    {
        if (Volatile.Read(ref _place) is not { } place || place.Session != client.Session.Id)
            return false;
        if (transaction is ILateChecks late)
            late.Check(path, _ => new ValueTask<LateVersion>(VersionOf(place)));
        else
            transaction.Check(path, place.Version);
        return true;
    }

    // The session may have ended since the check was added.
    private LateVersion VersionOf(Place place) =>
        new(place.Session == client.Session.Id ? place.Version : NoVersion, place.Session);

    /// <summary>The znode as it was seen last.</summary>
    /// <param name="Session">The session that it belongs to.</param>
    /// <param name="Version">The version of its data.</param>
    private sealed record Place(SessionId Session, int Version);
}
