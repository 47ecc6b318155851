using Coordination.Recipes.Counters;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Queues;

/// <summary>
/// The items that a queue has put aside after too many attempts. They stay below the queue under names of their own,
/// until a person puts them back or deletes them.
/// </summary>
internal static class PutAsideItems
{
    // The index of the operation that makes the copy.
    private const int CopyIndex = 3;

    /// <summary>Lists them in the order in which they were put into the queue.</summary>
    public static async ValueTask<IReadOnlyList<ZNode>> ListAsync(
        ICoordinationClient client, ZPath queue, CancellationToken cancellationToken)
    {
        try
        {
            IReadOnlyList<ZNode> all = await client.GetChildrenWithDataAsync(queue, options: null, cancellationToken)
                .ConfigureAwait(false);
            return
            [
                .. all.Select(static znode =>
                        (Znode: znode, IsDead: ItemName.TryParseDead(znode.Path.Name.ToString(), out ItemName name),
                            name.Number))
                    .Where(static one => one.IsDead).OrderBy(static one => one.Number).Select(static one => one.Znode),
            ];
        }
        catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
        {
            return [];
        }
    }

    /// <summary>Puts an item aside if no client has it in hand.</summary>
    /// <returns>False if another client was quicker, or if nothing tells whether it was put aside.</returns>
    public static async ValueTask<bool> TryAddAsync(
        ICoordinationClient client, ZPath queue, ItemName name, ZNode item, BrokenConnections broken,
        CancellationToken cancellationToken)
    {
        ZPath held = queue / name.Held;
        ZPath dead = queue / name.Dead;
        try
        {
            // Null if they are hidden: then the copy has the client's own.
            CreateOptions? rights = await ZnodeRights.ReadAsync(client, item.Path, cancellationToken)
                .ConfigureAwait(false);
            if (item.Data.Length <= RequestRoom.Shared
                && await TryMoveAsync(client, held, item, dead, rights, cancellationToken).ConfigureAwait(false))
                return true;

            // The copy comes before the item goes, so that the item is never lost.
            await CopyAsync(client, dead, item.Data, rights, cancellationToken).ConfigureAwait(false);
            await Removal(client, held, item).CommitAsync(options: null, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (RequestRejectedException overtaken) when (
            overtaken.Code is ErrorCode.NoNode or ErrorCode.NodeExists or ErrorCode.BadVersion)
        {
            return false;
        }
        catch (OutcomeUnknownException unknown)
        {
            broken.ThrowIfTooMany(unknown, item.Path, item.Data.Length);
            await PassingRefusal.PassFailureAsync(client, unknown, cancellationToken).ConfigureAwait(false);
            return false;
        }
    }

    /// <summary>False if there is a copy already: a person has put the item back under its old name.</summary>
    private static async ValueTask<bool> TryMoveAsync(
        ICoordinationClient client, ZPath held, ZNode item, ZPath dead, CreateOptions? rights,
        CancellationToken cancellationToken)
    {
        try
        {
            await Removal(client, held, item).Create(dead, item.Data, CreateMode.Persistent, rights)
                .CommitAsync(options: null, cancellationToken).ConfigureAwait(false);
            return true;
        }
        catch (TransactionRejectedException there) when (
            there is { FailedIndex: CopyIndex, Code: ErrorCode.NodeExists })
        {
            return false;
        }
    }

    // A client that has the item in hand has made the znode "held". That this can be made proves that none has.
    private static ICoordinationTransaction Removal(ICoordinationClient client, ZPath held, ZNode item) =>
        client.Transaction().Create(held).Delete(held).Delete(item.Path, item.Stat.Version);

    private static async ValueTask CopyAsync(
        ICoordinationClient client, ZPath dead, ReadOnlyMemory<byte> data, CreateOptions? rights,
        CancellationToken cancellationToken)
    {
        try
        {
            await client.CreateAsync(dead, data, CreateMode.Persistent, rights, cancellationToken)
                .ConfigureAwait(false);
        }
        catch (RequestRejectedException there) when (there.Code == ErrorCode.NodeExists)
        {
            await client.SetAsync(dead, data, cancellationToken: cancellationToken).ConfigureAwait(false);
        }
        catch (RequestRejectedException tooLong) when (
            tooLong.Code == ErrorCode.BadArguments && rights?.Acl is { } acl)
        {
            // The rights of an item may grow after it was put, until both do not fit into one request.
            await CopyAsync(client, dead, data, rights: null, cancellationToken).ConfigureAwait(false);
            await client.SetAclAsync(dead, acl, cancellationToken: cancellationToken).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Puts an item back into the queue. The queue's counter gives it a new number, as it does for each item that is
    /// put. So the item comes back once, whatever answers are lost, and nothing that was done under the old number
    /// counts for it.
    /// </summary>
    internal sealed class Return(ICoordinationClient client, ZPath queue, ZPath putAside, int priority)
        : ICounterCompanion
    {
        private ZNode? _item;
        private CreateOptions? _rights;

        public int Bytes => _item?.Data.Length ?? 0;

        public async ValueTask<bool> AppliesAsync(ZNode? counter, CancellationToken cancellationToken)
        {
            _item = await client.TryGetAsync(putAside, options: null, cancellationToken).ConfigureAwait(false);
            if (_item is null)
                return false;
            _rights = await ZnodeRights.ReadAsync(client, putAside, cancellationToken).ConfigureAwait(false)
                ?? throw CoordinationException.For(ErrorCode.NoAuth, putAside);
            return true;
        }

        public void AddTo(ICoordinationTransaction transaction, long value)
        {
            if (_item is not { } item)
                return;
            transaction.Delete(putAside, item.Stat.Version);
            ZPath path = queue / new ItemName(priority, value, DueMs: 0).Item;
            transaction.Create(path, item.Data, CreateMode.Persistent, _rights);
        }
    }
}
