using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Coordination.Load.Raw;

namespace Coordination.Load.Servers;

/// <summary>A server under load. Disposing it ends its process and deletes its data.</summary>
internal sealed class LoadServer : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(60);
    private const int StartAttempts = 3;

    // ZooKeeper takes connections before it serves, and never answers some of those. A slow disk needs longer for a
    // session, so the patience grows by a twentieth of the time since the start.
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(20);

    private Process? _process;
    private IReadOnlyList<LoadServer> _others = [];

    private LoadServer(string name, IPEndPoint endPoint, Process? process)
    {
        Name = name;
        EndPoint = endPoint;
        _process = process;
    }

    /// <summary>The name in reports.</summary>
    public string Name { get; }

    /// <summary>The address for clients; of a cluster, the leader's.</summary>
    public IPEndPoint EndPoint { get; }

    /// <summary>The addresses of all members, the leader's first.</summary>
    public IReadOnlyList<IPEndPoint> EndPoints => [EndPoint, .. _others.Select(static other => other.EndPoint)];

    /// <summary>The process id; null if the server was not started here.</summary>
    public int? ProcessId => _process?.Id;

    /// <summary>The process ids of all members; empty if they were not started here.</summary>
    public IReadOnlyList<int> ProcessIds =>
        [.. _others.Prepend(this).Select(static one => one.ProcessId).OfType<int>()];

    /// <summary>Whether the server speaks etcd's protocol instead of ZooKeeper's.</summary>
    public bool IsEtcd { get; private init; }

    /// <summary>Whether it is a ZooKeeper that was started here.</summary>
    public bool IsZooKeeper { get; private init; }

    /// <summary>Whether the server stores znodes.</summary>
    public bool HasZnodes { get; private init; } = true;

    /// <summary>The directory with the log and the snapshots, if this is a single durable server of ours.</summary>
    public string DataDirectory { get; private init; } = "";

    /// <summary>The time from the start of the process until a session was open.</summary>
    public TimeSpan StartedIn { get; private set; }

    /// <summary>Uses a running server.</summary>
    public static LoadServer At(IPEndPoint endPoint) => new(endPoint.ToString(), endPoint, process: null);

    /// <summary>Starts a server on a free port of the loopback address, and waits until it opens a session.</summary>
    public static async Task<LoadServer> StartAsync(ServerKind kind, ServerOptions options)
    {
        // Another program may take the free port before the server does.
        bool isCluster = kind is ServerKind.OursCluster or ServerKind.ZooKeeperCluster or ServerKind.EtcdCluster;
        for (int attempt = 0; attempt < StartAttempts; attempt++)
        {
            if (await (isCluster ? TryStartClusterAsync(kind, options) : TryStartAsync(kind, options)) is { } server)
                return server;
        }

        throw new InvalidOperationException($"{kind} did not start.");
    }

    /// <summary>Kills all members, starts them again with their data, and waits until a session is open.</summary>
    public async Task RestartAsync()
    {
        LoadServer[] members = [this, .. _others];
        Process[] killed =
            [.. members.Select(one => one._process ?? throw new InvalidOperationException("It was not started here."))];
        DirectoryInfo?[] folders = await Task.WhenAll(killed.Select(Children.KillAsync));
        long began = Stopwatch.GetTimestamp();
        for (int i = 0; i < members.Length; i++)
            members[i]._process = Run(killed[i].StartInfo, folders[i]);
        if (!WaitForSession(began))
            throw new InvalidOperationException($"{Name} does not serve again.");
        StartedIn = Stopwatch.GetElapsedTime(began);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (LoadServer other in _others)
            await other.DisposeAsync();
        if (_process is not null)
            await Children.EndAsync(_process);
    }

    private static async Task<LoadServer?> TryStartAsync(ServerKind kind, ServerOptions options)
    {
        string parent = kind == ServerKind.ZooKeeperInMemory ? options.MemoryData : options.ZooKeeperData;
        DirectoryInfo folder = NewFolder(parent);
        var endPoint = new IPEndPoint(IPAddress.Loopback, FreePorts.Draw(1)[0]);
        ProcessStartInfo start = ServerProgram.Of(kind, options, endPoint.Port, folder.FullName);
        long began = Stopwatch.GetTimestamp();
        var server = new LoadServer(NameOf(kind, parent), endPoint, Run(start, folder))
        {
            IsZooKeeper = kind is ServerKind.ZooKeeper or ServerKind.ZooKeeperInMemory,
            HasZnodes = kind is not (ServerKind.Bare or ServerKind.BareDurable or ServerKind.BareDurableApart
                or ServerKind.BareDurableWithSegments or ServerKind.BareCluster),
            DataDirectory = ServerProgram.DataDirectory(folder.FullName),
        };
        if (!server.WaitForSession(began))
        {
            bool hasEnded = server._process is { HasExited: true };
            await server.DisposeAsync();
            return hasEnded ? null : throw new InvalidOperationException($"{kind} does not serve.");
        }

        server.StartedIn = Stopwatch.GetElapsedTime(began);
        return server;
    }

    private static async Task<LoadServer?> TryStartClusterAsync(ServerKind kind, ServerOptions options)
    {
        const int Members = 3;
        string name = NameOf(kind, options.ZooKeeperData);
        if (kind == ServerKind.OursCluster && options.TickMs is { } tick)
            name += $", tick {tick} ms";
        ClusterPorts[] ports = ClusterPorts.Draw(Members);
        long began = Stopwatch.GetTimestamp();
        var members = new List<LoadServer>();
        for (int i = 0; i < Members; i++)
        {
            DirectoryInfo folder = NewFolder(options.ZooKeeperData);
            Process process = Run(ClusterProgram.Of(kind, options, ports, i, folder.FullName), folder);
            var endPoint = new IPEndPoint(IPAddress.Loopback, ports[i].Client);
            members.Add(new LoadServer(name, endPoint, process)
            {
                IsZooKeeper = kind == ServerKind.ZooKeeperCluster,
                IsEtcd = kind == ServerKind.EtcdCluster,
                HasZnodes = kind != ServerKind.EtcdCluster,
            });
        }

        if (await FindLeaderAsync(kind, members, began) is { } leader)
        {
            members.Remove(leader);
            leader._others = members;
            leader.StartedIn = Stopwatch.GetElapsedTime(began);
            return leader;
        }

        foreach (LoadServer member in members)
            await member.DisposeAsync();
        return null;
    }

    /// <summary>
    /// Waits until all members serve clients. Returns null if one has ended, or if it takes too long.
    /// </summary>
    private static async Task<LoadServer?> FindLeaderAsync(ServerKind kind, List<LoadServer> members, long began)
    {
        while (Stopwatch.GetElapsedTime(began) < StartTimeout
            && members.All(static member => member._process is { HasExited: false }))
        {
            await Task.Delay(10);
            bool[] serve = await Task.WhenAll(members.Select(one => ClusterState.ServesAsync(kind, one.EndPoint)));
            foreach (LoadServer member in serve.All(static serves => serves) ? members : [])
            {
                if (await ClusterState.LeadsAsync(kind, member.EndPoint))
                    return member;
            }
        }

        return null;
    }

    private static DirectoryInfo NewFolder(string parent) =>
        Directory.CreateDirectory(Path.Combine(parent, $"coordination-load-{Guid.NewGuid():N}"));

    private static Process Run(ProcessStartInfo start, DirectoryInfo? folder)
    {
        Process process = Children.Start(start, folder);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        return process;
    }

    private static string NameOf(ServerKind kind, string data) => kind switch
    {
        ServerKind.Ours => "ours",
        ServerKind.OursDurable => $"ours on {data.TrimEnd('/')}",
        ServerKind.OursAot => "ours, AOT",
        ServerKind.OursDurableAot => $"ours, AOT, on {data.TrimEnd('/')}",
        ServerKind.OursCluster => "ours ×3",
        ServerKind.ZooKeeperCluster => "ZooKeeper ×3",
        ServerKind.EtcdCluster => "etcd ×3",
        ServerKind.Bare => "bare server",
        ServerKind.BareDurable => $"bare server on {data.TrimEnd('/')}",
        ServerKind.BareDurableApart => "bare server, two threads",
        ServerKind.BareDurableWithSegments => "bare server, segments",
        ServerKind.BareCluster => "bare ×3",
        _ => $"ZooKeeper on {data.TrimEnd('/')}",
    };

    // On this thread and often, as the time until then is measured.
    private bool WaitForSession(long began)
    {
        byte[] greeting = RawConnection.Greeting();
        while (_process is { HasExited: false } && Stopwatch.GetElapsedTime(began) < StartTimeout)
        {
            try
            {
                TimeSpan patience = Patience + (Stopwatch.GetElapsedTime(began) / 20);
                RawConnection.OpenSession(EndPoint, greeting, patience: patience).Dispose();
                return true;
            }
            catch (Exception notYet) when (notYet is SocketException or IOException)
            {
                // Each attempt takes processor time from the server. This pause adds at most 1 % to a long start.
                Thread.Sleep(1 + ((int)Stopwatch.GetElapsedTime(began).TotalMilliseconds / 100));
            }
        }

        return false;
    }
}
