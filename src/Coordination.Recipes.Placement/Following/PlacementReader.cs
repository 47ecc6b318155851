using System.Collections.Immutable;
using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;

namespace Coordination.Recipes.Placement;

/// <summary>Reads the map and the devices: all devices, or those that have changed.</summary>
internal sealed class PlacementReader(ICoordinationClient client, PlacementPaths paths)
{
    /// <summary>The devices in one round trip, which reads two small znodes for each.</summary>
    private const int DevicesPerRead = 128;

    /// <summary>Reads the map's znode; null if there is none.</summary>
    public ValueTask<ZNode?> ReadMapAsync(CancellationToken cancellationToken) =>
        client.TryGetAsync(paths.Map, cancellationToken: cancellationToken);

    /// <summary>Reads all devices that have a record or are up.</summary>
    public async ValueTask<ImmutableSortedDictionary<int, DeviceView>> ReadDevicesAsync(
        CancellationToken cancellationToken)
    {
        SortedSet<int> ids = [];
        foreach (ZPath parent in (ZPath[])[paths.Devices, paths.Up])
        {
            try
            {
                ZChildren children = await client.GetChildrenAsync(parent, cancellationToken: cancellationToken)
                    .ConfigureAwait(false);
                AddDevices(children.Names, ids);
            }
            catch (RequestRejectedException missing) when (missing.Code == ErrorCode.NoNode)
            {
                // No device has registered yet.
            }
        }

        return await ReadAgainAsync(ImmutableSortedDictionary<int, DeviceView>.Empty, ids, cancellationToken)
            .ConfigureAwait(false);
    }

    private static void AddDevices(IEnumerable<string> names, SortedSet<int> ids)
    {
        foreach (string name in names)
        {
            if (PlacementPaths.TryParse(name, out int device))
                ids.Add(device);
        }
    }

    /// <summary>Reads some devices again; returns all views with the new ones.</summary>
    public async ValueTask<ImmutableSortedDictionary<int, DeviceView>> ReadAgainAsync(
        ImmutableSortedDictionary<int, DeviceView> views, IReadOnlyCollection<int> devices,
        CancellationToken cancellationToken)
    {
        ImmutableSortedDictionary<int, DeviceView>.Builder seen = views.ToBuilder();
        foreach (int[] some in devices.Chunk(DevicesPerRead))
        {
            IReadOnlyList<OperationResult> results = await ReadAsync(some, cancellationToken).ConfigureAwait(false);
            for (int i = 0; i < some.Length; i++)
            {
                DeviceView view = ViewOf(some[i], results[i], results[some.Length + i]);
                if (view == DeviceView.Unknown)
                    seen.Remove(some[i]);
                else
                    seen[some[i]] = view;
            }
        }

        return seen.ToImmutable();
    }

    /// <summary>Returns those of some devices that have a znode which this client has no right to read.</summary>
    public async ValueTask<HashSet<int>> FindHiddenAsync(IEnumerable<int> devices, CancellationToken cancellationToken)
    {
        HashSet<int> hidden = [];
        foreach (int[] some in devices.Chunk(DevicesPerRead))
        {
            IReadOnlyList<OperationResult> results = await ReadAsync(some, cancellationToken).ConfigureAwait(false);
            hidden.UnionWith(some.Concat(some).Where((_, i) => results[i].Code == ErrorCode.NoAuth));
        }

        return hidden;
    }

    /// <summary>Reads the records, and then the ephemeral znodes. <see cref="DeviceView"/> says why.</summary>
    private ValueTask<IReadOnlyList<OperationResult>> ReadAsync(int[] devices, CancellationToken cancellationToken)
    {
        IRequest[] reads =
        [
            .. devices.Select(device => (IRequest)new GetDataRequest(paths.DeviceOf(device))),
            .. devices.Select(device => (IRequest)new GetDataRequest(paths.UpOf(device))),
        ];

        // Each batch is repeated by itself: a busy server almost always refuses at least one of many.
        return RepeatedCall.UntilAnsweredAsync(
            client, token => client.ReadManyAsync(reads, null, token), PassingRefusal.Is, cancellationToken);
    }

    private static DeviceView ViewOf(int device, OperationResult record, OperationResult up)
    {
        var found = record.Body as GetDataResponse;
        var owner = up.Body as GetDataResponse;
        return new DeviceView(Describe(device, found), found?.Stat.Version ?? -1, owner?.Stat.EphemeralOwner);
    }

    private static DeviceDescription? Describe(int device, GetDataResponse? record)
    {
        if (record is null || record.Data.IsEmpty)
            return null; // It has never registered. Such a device gets an empty record when it goes out.
        try
        {
            return DeviceRecord.Decode(device, record.Data.Span);
        }
        catch (PlacementFormatException)
        {
            return null; // Another program wrote the record. The device still counts as up or down.
        }
    }
}
