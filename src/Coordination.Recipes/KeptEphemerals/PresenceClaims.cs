using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Coordination.Recipes.KeptEphemerals;

/// <summary>
/// Knows which presence of one client has created which znode. Two of them may want the same name, and the ensemble
/// sees one session. Without this each could take the other's znode for its own creation that was not answered.
/// </summary>
internal sealed class PresenceClaims
{
    private static readonly ConditionalWeakTable<ICoordinationClient, PresenceClaims> OfClients = [];

    private readonly Lock _sync = new();
    private readonly Dictionary<ZPath, Name> _names = [];

    public static PresenceClaims Of(ICoordinationClient client) => OfClients.GetValue(client, static _ => new());

    /// <summary>Notes a presence, until <see cref="Forget"/>.</summary>
    public void Add(OwnZnode one)
    {
        lock (_sync)
            CollectionsMarshal.GetValueRefOrAddDefault(_names, one.Path, out _).Presences++;
    }

    /// <summary>Whether the znode that was created at a zxid is known to belong to another presence.</summary>
    public bool IsOfAnother(OwnZnode one, Zxid created)
    {
        lock (_sync)
            return _names[one.Path].IsTaken(one, created);
    }

    /// <summary>Whether a presence of the same name has ended, and may have left its znode.</summary>
    public bool MayBeLeft(OwnZnode one)
    {
        lock (_sync)
            return _names[one.Path].MayBeLeft;
    }

    /// <summary>Claims a znode; false if another presence has claimed it before.</summary>
    public bool TryClaim(OwnZnode one, Zxid created)
    {
        lock (_sync)
        {
            Name name = _names[one.Path];
            if (name.IsTaken(one, created))
                return false;
            // An older znode was replaced since. The next look finds that out.
            if (name.Owner is null || created >= name.Created)
                _names[one.Path] = name with { Created = created, Owner = one, MayBeLeft = false };
            return true;
        }
    }

    /// <summary>Gives up the claim of a presence that is over.</summary>
    /// <param name="one">The presence.</param>
    /// <param name="mayBeLeft">Whether it could not make sure that its znode is gone.</param>
    public void Forget(OwnZnode one, bool mayBeLeft)
    {
        lock (_sync)
        {
            ref Name name = ref CollectionsMarshal.GetValueRefOrNullRef(_names, one.Path);
            name.MayBeLeft |= mayBeLeft;
            if (name.Owner == one)
                name.Owner = null;
            if (--name.Presences == 0)
                _names.Remove(one.Path);
        }
    }

    /// <param name="Presences">How many presences have the name.</param>
    /// <param name="Created">The czxid of the newest znode that was claimed.</param>
    /// <param name="Owner">The presence that has claimed it; null for none.</param>
    /// <param name="MayBeLeft">See <see cref="PresenceClaims.MayBeLeft"/>.</param>
    private record struct Name(int Presences, Zxid Created, OwnZnode? Owner, bool MayBeLeft)
    {
        public readonly bool IsTaken(OwnZnode one, Zxid created) =>
            Owner is not null && Owner != one && Created == created;
    }
}
