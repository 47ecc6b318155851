namespace Coordination.Recipes.VirtualIp.Balancing.Choosing;

/// <summary>
/// The servers of a balancer. It knows which of them can serve and how many connections each has, and chooses the
/// server of each new connection. Any thread may call it.
/// </summary>
internal sealed class ServerPool
{
    /// <summary>The servers that are tried for one client. As many reserves follow, then the sorry server.</summary>
    private const int MostServers = 3;

    private readonly Lock _sync = new();
    private readonly SortedDictionary<string, Backend> _present = new(StringComparer.Ordinal);

    // Servers that are gone but still have connections. If one comes back, these count.
    private readonly Dictionary<string, Backend> _leaving = new(StringComparer.Ordinal);
    private readonly IServerChoice _choice;
    private readonly IServerChoice _reserveChoice;
    private readonly Quorum _quorum;
    private readonly Backend? _sorry;
    private readonly bool _areChecked;
    private Backend[] _primaries = []; // Those that can serve and are no reserves.

    public ServerPool(TcpBalancerOptions options)
    {
        _choice = ChoiceOf(options.Strategy);
        _reserveChoice = ChoiceOf(options.Strategy);
        _quorum = new Quorum(options.Quorum, options.QuorumHysteresis);
        _sorry = options.SorryServer is { } sorry ? new Backend(sorry) : null;
        _areChecked = options.Check is not null;
    }

    public BalancerView View
    {
        get
        {
            lock (_sync)
            {
                return new BalancerView(
                    _quorum.IsMet, [.. _present.Values.Select(static one => new RealServerStatus(one))]);
            }
        }
    }

    /// <summary>
    /// Replaces the servers. A new one gets no connections before <see cref="Note"/> tells that it is up. Without
    /// checks it is up at once.
    /// </summary>
    /// <param name="servers">The servers, each with another host and port.</param>
    /// <returns>The servers that have come, and those that are gone.</returns>
    public (IReadOnlyList<Backend> Come, IReadOnlyList<Backend> Gone) Set(IEnumerable<RealServer> servers)
    {
        lock (_sync)
        {
            Dictionary<string, RealServer> next =
                servers.ToDictionary(static one => one.ToString(), StringComparer.Ordinal);
            Backend[] gone = [.. _present.Values.Where(one => !next.ContainsKey(one.Key))];
            Array.ForEach(gone, Remove);
            var come = new List<Backend>();
            foreach ((string key, RealServer server) in next)
            {
                if (_present.TryGetValue(key, out Backend? known))
                    known.Update(server);
                else
                    come.Add(Add(key, server));
            }

            Arrange();
            return (come, gone);
        }
    }

    /// <summary>Takes the result of a server's check.</summary>
    /// <returns>Whether the server was up or unknown before and is down now, or the other way round.</returns>
    public bool Note(Backend backend, bool isUp, string? reason)
    {
        lock (_sync)
        {
            if (_present.GetValueOrDefault(backend.Key) != backend)
                return false; // The server is gone. Its last check has ended only now.
            backend.Reason = isUp ? null : reason;
            if (backend.IsUp == isUp)
                return false;
            backend.IsUp = isUp;
            Arrange();
            return true;
        }
    }

    /// <summary>
    /// Chooses a server for a new connection, which counts until <see cref="Release"/>. Null if no server can take it.
    /// </summary>
    /// <param name="client">A hash of the client's address.</param>
    /// <param name="tried">The servers that the client cannot be connected to; null for none.</param>
    public Backend? Take(ulong client, List<Backend>? tried)
    {
        lock (_sync)
        {
            // As with keepalived, the servers that are left serve without a quorum only if there is no sorry server.
            Backend? chosen = _quorum.IsMet || _sorry is null ? Choose(client, tried) : null;
            if (chosen is null && _sorry?.IsOpen(tried) == true)
                chosen = _sorry;
            if (chosen is not null)
                chosen.ConnectionCount++;
            return chosen;
        }
    }

    public void Release(Backend backend)
    {
        lock (_sync)
        {
            backend.ConnectionCount--;
            if (backend.ConnectionCount == 0 && _leaving.GetValueOrDefault(backend.Key) == backend)
                _leaving.Remove(backend.Key);
        }
    }

    private static IServerChoice ChoiceOf(BalancingStrategy strategy) => strategy switch
    {
        BalancingStrategy.RoundRobin => TurnChoice.Equal(),
        BalancingStrategy.WeightedRoundRobin => TurnChoice.Weighted(),
        BalancingStrategy.LeastConnections => TurnChoice.LeastLoad(),
        BalancingStrategy.SourceHash => new HashChoice(new WeightRanges()),
        BalancingStrategy.ConsistentHash => new HashChoice(new MaglevTable()),
        _ => throw new ArgumentOutOfRangeException(nameof(strategy), strategy, "There is no such strategy."),
    };

    private Backend? Choose(ulong client, List<Backend>? tried)
    {
        if (tried is null)
            return (_primaries.Length > 0 ? _choice : _reserveChoice).Choose(client, tried);

        int reserveCount = tried.Count(static one => one.Server.IsReserve);
        if (tried.Count - reserveCount < MostServers && !Array.TrueForAll(_primaries, tried.Contains))
            return _choice.Choose(client, tried);
        return reserveCount < MostServers ? _reserveChoice.Choose(client, tried) : null;
    }

    private Backend Add(string key, RealServer server)
    {
        Backend backend = _leaving.Remove(key, out Backend? back) ? back : new Backend(server);
        backend.Update(server);
        backend.IsUp = _areChecked ? null : true;
        backend.Reason = null;
        _present.Add(key, backend);
        return backend;
    }

    private void Remove(Backend backend)
    {
        _present.Remove(backend.Key);
        if (backend.ConnectionCount > 0)
            _leaving[backend.Key] = backend;
    }

    private void Arrange()
    {
        Backend[] able = [.. _present.Values.Where(static one => one is { IsUp: true, Server.Weight: > 0 })];
        _primaries = [.. able.Where(static one => !one.Server.IsReserve)];
        _choice.Set(_primaries);
        _reserveChoice.Set([.. able.Where(static one => one.Server.IsReserve)]);
        _quorum.Update(able.Sum(static one => (long)one.Server.Weight));
    }
}
