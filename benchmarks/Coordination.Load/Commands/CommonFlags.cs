using Coordination.Load.Servers;

namespace Coordination.Load.Commands;

/// <summary>The flags of several commands.</summary>
internal static class CommonFlags
{
    private const string Engine = "--engine";
    private const string Tick = "--tick-ms";
    private const int ShortestTickMs = 5; // Of RaftReplicaOptions.Tick, as the next one.
    private const int LongestTickMs = 10_000;

    public static ServerOptions Servers(Flags flags)
    {
        var options = new ServerOptions();
        return options with
        {
            ZooKeeperData = flags.Text("--zk-data") ?? options.ZooKeeperData,
            MemoryData = flags.Text("--zk-memory-data") ?? options.MemoryData,
            JavaArguments = flags.Text("--zk-java")?.Split(' ') ?? options.JavaArguments,
            AotServer = flags.Text("--aot-server"),
            TickMs = flags.Text(Tick) is null ? null : TickOf(flags),
            Engine = flags.Text(Engine) is { } engine ? AddressOf(engine) : options.Engine,
        };
    }

    /// <summary>Starts a server of the named kind, or uses the one that runs at the given address.</summary>
    public static async Task<LoadServer> ServerAsync(string name, ServerOptions options)
    {
        if (System.Net.IPEndPoint.TryParse(name, out System.Net.IPEndPoint? endPoint) && name.Contains(':'))
            return LoadServer.At(endPoint);
        ServerKind kind = name switch
        {
            "ours" => ServerKind.Ours,
            "ours-durable" => ServerKind.OursDurable,
            "ours-aot" => ServerKind.OursAot,
            "ours-durable-aot" => ServerKind.OursDurableAot,
            "bare" => ServerKind.Bare,
            "bare-durable" => ServerKind.BareDurable,
            "bare-cluster" => ServerKind.BareCluster,
            "zk" => ServerKind.ZooKeeper,
            "zk-memory" => ServerKind.ZooKeeperInMemory,
            "ours-cluster" => ServerKind.OursCluster,
            "zk-cluster" => ServerKind.ZooKeeperCluster,
            "etcd-cluster" => ServerKind.EtcdCluster,
            _ => throw new UsageException(
                $"{name}: a server is ours, ours-durable, ours-cluster, ours-aot, ours-durable-aot, bare, "
                + "bare-durable, zk, zk-memory, bare-cluster, zk-cluster, etcd-cluster or an address."),
        };
        return await LoadServer.StartAsync(kind, options);
    }

    private static Uri AddressOf(string engine) =>
        Uri.TryCreate(engine, UriKind.Absolute, out Uri? address) && address.Scheme is "unix" or "tcp"
            ? address : throw new UsageException($"{Engine} {engine}: it is unix:///PATH or tcp://HOST:PORT.");

    private static int TickOf(Flags flags) =>
        flags.Number(Tick, 0) is var tick and >= ShortestTickMs and <= LongestTickMs
            ? tick
            : throw new UsageException($"{Tick} {flags.Text(Tick)}: it is from {ShortestTickMs} to {LongestTickMs}.");
}
