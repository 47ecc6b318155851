using Coordination.Recipes.Placement;
using Coordination.Transports;
using Coordination.Transports.InMemory;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Samples.Placement;

/// <summary>The machines of this sample and their ensemble, in this process or over TCP.</summary>
internal sealed class Cluster : IAsyncDisposable
{
    private readonly InMemoryEnsemble? _ensemble;
    private readonly ITransport _transport;
    private readonly Dictionary<int, StorageHost> _hosts = [];
    private ICoordinationClient? _client;

    private Cluster(ConnectionString? servers)
    {
        _ensemble = servers is null ? InMemoryEnsemble.Start() : null;
        _transport = _ensemble is not null ? _ensemble.Transport : new TcpTransport(servers!); // Not null: one is.
    }

    /// <summary>Short times, so that the sample ends soon. In production, ten minutes is usual.</summary>
    public static PlacementOptions Options => new()
    {
        Grace = TimeSpan.FromSeconds(1),
        Stagger = TimeSpan.FromSeconds(0.2),
        AdmitsNewDevices = false, // This sample proposes each change of the hierarchy itself, and shows the movement.
    };

    /// <summary>A new path for every run, deleted at its end.</summary>
    public ZPath Path { get; } = $"/placement-{Guid.NewGuid():N}";

    public IEnumerable<StorageDevice> Devices => _hosts.Values.SelectMany(host => host.Devices);

    /// <summary>Reads <c>--transport memory|tcp --connect HOST:PORT</c>.</summary>
    public static Cluster? TryParse(string[] args, out string fault)
    {
        string transport = "memory", connect = "127.0.0.1:2181";
        fault = "";
        for (int i = 0; i < args.Length; i += 2)
        {
            string value = i + 1 < args.Length ? args[i + 1] : "";
            if (args[i] == "--transport" && value is "memory" or "tcp")
                transport = value;
            else if (args[i] == "--connect" && value.Length > 0)
                connect = value;
            else
                fault = $"'{args[i]} {value}': it must be --transport memory, --transport tcp or --connect HOST:PORT.";
        }

        ConnectionString? servers = null;
        if (fault.Length == 0 && transport == "tcp" && !ConnectionString.TryParse(connect, out servers))
            fault = $"--connect '{connect}': it must be HOST:PORT, or several with commas between.";
        return fault.Length == 0 ? new Cluster(servers) : null;
    }

    /// <summary>Connects the client of the cluster's operator.</summary>
    public async Task<ICoordinationClient> ConnectAsync(CancellationToken cancellationToken) =>
        _client ??= await OpenAsync(isDoomed: false, cancellationToken);

    /// <summary>Starts a host with two devices.</summary>
    /// <param name="number">The number of the host.</param>
    /// <param name="rack">The number of its rack.</param>
    /// <param name="isDoomed">Whether it is going to die. Then its session expires soon.</param>
    /// <param name="cancellationToken">Ends the wait.</param>
    public async Task StartHostAsync(int number, int rack, bool isDoomed, CancellationToken cancellationToken)
    {
        var host = new StorageHost(await OpenAsync(isDoomed, cancellationToken), rack);
        _hosts[number] = host;
        await host.StartAsync(Path, number, cancellationToken);
        Console.WriteLine($"host{number} in rack {rack} has registered devices {2 * number} and {2 * number + 1}.");
    }

    public async Task KillRackAsync(int rack)
    {
        foreach ((int number, StorageHost host) in _hosts.Where(one => one.Value.Rack == rack).ToList())
        {
            await host.KillAsync();
            _hosts.Remove(number);
            await host.DisposeAsync();
        }
    }

    /// <summary>Returns a device by its id; null for a dead one. A real client would connect to its endpoint.</summary>
    public StorageDevice? DeviceOf(int id) => Devices.FirstOrDefault(device => device.Id == id);

    public async ValueTask DisposeAsync()
    {
        foreach (StorageHost host in _hosts.Values)
            await host.DisposeAsync();
        if (_client is not null)
        {
            await _client.DeleteRecursiveAsync(Path);
            await _client.DisposeAsync();
        }

        if (_ensemble is not null)
            await _ensemble.DisposeAsync();
    }

    private async Task<ICoordinationClient> OpenAsync(bool isDoomed, CancellationToken cancellationToken)
    {
        // The time until the ensemble expires the session of a dead client; a little longer over a network.
        int soon = _ensemble is null ? 4 : 1;
        var options = new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(isDoomed ? soon : 40) };
        return await CoordinationClient.ConnectAsync(_transport, options, cancellationToken);
    }
}
