using Coordination.Ensemble.Internal;
using Coordination.Transports;
using Coordination.Work;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// The open connections. Each stays until it has been told its end. Guarded by the ensemble's exclusion.
/// </summary>
internal sealed class ConnectionRegistry(EnsembleLimits limits, Refusals refusals)
{
    private readonly IndexedSet<EnsembleConnection> _connections = [];
    private readonly Dictionary<UInt128, int> _byAddress = [];
    private Completion<bool>? _empty;

    public int Count => _connections.Count;

    public EnsembleConnection[] ToArray() => [.. _connections];

    /// <summary>Adds a connection; false if a limit is reached.</summary>
    public bool TryAdd(EnsembleConnection connection, bool isOwn)
    {
        if (_connections.Count >= limits.Connections && !isOwn)
        {
            refusals.AddConnection(address: null, limits.Connections);
            return false;
        }

        if (connection.Caller is { HasAddress: true, Address: var address })
        {
            int there = _byAddress.GetValueOrDefault(address);
            if (limits.ConnectionsPerAddress > 0 && there >= limits.ConnectionsPerAddress)
            {
                refusals.AddConnection(address, limits.ConnectionsPerAddress);
                return false;
            }

            _byAddress[address] = there + 1;
        }

        _connections.Add(connection);
        return true;
    }

    public void Remove(EnsembleConnection connection)
    {
        if (!_connections.Remove(connection))
            return; // It was refused before.
        if (connection.Caller is { HasAddress: true, Address: var address } && --_byAddress[address] == 0)
            _byAddress.Remove(address);
        if (_connections.Count == 0)
            _empty?.TrySetResult(true);
    }

    /// <summary>Closes all connections.</summary>
    /// <returns>
    /// Whether there are any. Then <paramref name="empty"/> completes when each has been told its end.
    /// </returns>
    public bool CloseAll(CloseReason why, Completion<bool> empty)
    {
        _empty = empty;
        CloseAll(why);
        return _connections.Count > 0;
    }

    /// <summary>Closes all connections.</summary>
    public void CloseAll(CloseReason why)
    {
        foreach (EnsembleConnection connection in _connections)
            connection.Close(why);
    }
}
