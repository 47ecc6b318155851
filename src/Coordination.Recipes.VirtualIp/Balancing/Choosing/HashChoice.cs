namespace Coordination.Recipes.VirtualIp.Balancing.Choosing;

/// <summary>
/// Chooses the same server for all connections of a client. While that server is full or cannot be reached, the next
/// hashes of the client lead to others, in the same order each time.
/// </summary>
/// <remarks>
/// A map can be costly to build, and the servers are set whenever one of them goes up or down. So the map is built when
/// a client needs it, and only if the servers or their weights have changed.
/// </remarks>
internal sealed class HashChoice(IServerMap map) : IServerChoice
{
    private const int MostHashes = 64;

    private Backend[] _servers = [];
    private (Backend Server, int Weight)[] _mapped = []; // What the map was built from.
    private bool _wereSet; // Whether the servers were set since the last choice.

    public void Set(Backend[] servers) => (_servers, _wereSet) = (servers, true);

    public Backend? Choose(ulong client, List<Backend>? tried)
    {
        if (_wereSet)
            UpdateMap();
        for (int i = 0; i < MostHashes && _servers.Length > 0; i++)
        {
            Backend server = map.Find(client);
            if (server.IsOpen(tried))
                return server;
            client = ClientHash.Next(client);
        }

        return _servers.FirstOrDefault(server => server.IsOpen(tried));
    }

    private void UpdateMap()
    {
        _wereSet = false;
        (Backend Server, int Weight)[] next = [.. _servers.Select(static one => (one, one.Server.Weight))];
        if (next.Length == 0 || next.SequenceEqual(_mapped))
            return;
        map.Set(_servers);
        _mapped = next;
    }
}
