using System.Globalization;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text;
using Coordination.Transports.Tcp.Server.Admin;
using Env = System.Environment;

namespace Coordination.Transports.Tcp.Server.FourLetterWords;

/// <summary>Reports of a server, in ZooKeeper's formats (<c>StatCommand</c>, <c>ConfCommand</c> and others).</summary>
internal static class ServerReports
{
    private const long BytesPerMegabyte = 1 << 20;

    /// <summary>
    /// The version of the protocol, then the version of this library and its build date. Clients parse all of it
    /// (<c>Version.getFullVersion</c>). They accept letters, digits, dots and hyphens in a version.
    /// </summary>
    /// <remarks>
    /// ZooKeeper has two forms for the time. Metricbeat and old Go clients know only the first, others know both.
    /// Metricbeat reads the hour as one of twelve, so only the day is given.
    /// </remarks>
    public static string Version { get; } = string.Create(
        CultureInfo.InvariantCulture,
        $"3.9.0-coordination-{InformationalVersion?.Replace('+', '-')}, built on {BuiltAt():MM/dd/yyyy} 00:00 GMT");

    private static string? InformationalVersion => typeof(ServerReports).Assembly
        .GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion;

    public static string Server(CoordinationServer server) =>
        $"Zookeeper version: {Version}\n" + Statistics(server);

    public static string Stat(CoordinationServer server)
    {
        var text = new StringBuilder($"Zookeeper version: {Version}\nClients:\n");
        foreach (ServerConnection connection in server.Connections)
            text.Append(ConnectionReports.Brief(connection)).Append(")\n");
        return text.Append('\n').Append(Statistics(server)).ToString();
    }

    public static string Configuration(CoordinationServer server) => string.Create(
        CultureInfo.InvariantCulture,
        $"""
        clientPort={server.Ports.PortOf(isSecure: false, server)}
        secureClientPort={server.Ports.PortOf(isSecure: true, server)}
        clientPortAddress={server.EndPoint.Address}
        dataDir={StoredFiles.NameOf(server.Ensemble.Places?.Snapshots)}
        dataDirSize={server.SnapshotsSize.Read()}
        dataLogDir={StoredFiles.NameOf(server.Ensemble.Places?.Log)}
        dataLogSize={server.LogSize.Read()}
        tickTime={server.Ensemble.TickMs}
        maxClientCnxns={server.Ensemble.Options.Limits.ConnectionsPerAddress}
        minSessionTimeout={server.Ensemble.Options.MinSessionTimeout.TotalMilliseconds}
        maxSessionTimeout={server.Ensemble.Options.MaxSessionTimeout.TotalMilliseconds}
        clientPortListenBacklog={Listening.Backlog}
        serverId={server.Ensemble.Options.Replica}
        maxFrameBytes={server.Limits.MaxFrameBytes}
        maxSockets={server.Options.MaxSockets}
        maxOutstanding={server.Options.MaxOutstanding}

        """) + Membership(server);

    public static string Environment(CoordinationServer server) => string.Create(
        CultureInfo.InvariantCulture,
        $"""
        Environment:
        zookeeper.version={Version}
        host.name={Env.MachineName}
        dotnet.version={Env.Version}
        os.name={RuntimeInformation.OSDescription}
        os.arch={RuntimeInformation.OSArchitecture}
        os.version={Env.OSVersion.Version}
        user.name={Env.UserName}
        user.home={Env.GetFolderPath(Env.SpecialFolder.UserProfile)}
        user.dir={Env.CurrentDirectory}
        os.memory.total={Env.WorkingSet / BytesPerMegabyte}MB
        processors={Env.ProcessorCount}

        """);

    public static string Reset(CoordinationServer server)
    {
        server.Counters.Reset();
        server.Ensemble.Places?.Writes.Reset();
        return "Server stats reset.\n";
    }

    public static string Directories(CoordinationServer server) => string.Create(
        CultureInfo.InvariantCulture,
        $"""
        datadir_size: {server.SnapshotsSize.Read()}
        logdir_size: {server.LogSize.Read()}

        """);

    /// <summary>The tree's last zxid, and its digest there (<c>DigestCommand</c>).</summary>
    public static string Hash(CoordinationServer server)
    {
        (Zxid zxid, UInt128 digest) = server.Ensemble.Position;
        return string.Create(CultureInfo.InvariantCulture, $"{zxid.Value:x}: {Shorten(digest)}\n");
    }

    /// <summary>A digest in ZooKeeper's size: half as long, and signed.</summary>
    public static long Shorten(UInt128 digest) => unchecked((long)(ulong)digest);

    /// <summary>Timestamps of the server's clock in milliseconds.</summary>
    public static double Milliseconds(CoordinationServer server, double timestamps) =>
        timestamps * 1_000 / server.Options.TimeProvider.TimestampFrequency;

    /// <summary>The lines about a member of several: its ports for the others, and whether it votes.</summary>
    private static string Membership(CoordinationServer server) => MemberView.OwnOf(server) is not { } own
        ? ""
        : $"electionPort={PortIn(own.ElectionAddress)}\nquorumPort={PortIn(own.Address)}\n"
            + $"peerType={(own.IsVoter ? "0" : "1")}\n";

    private static string PortIn(string address) => address[(address.LastIndexOf(':') + 1)..];

    // The file has the time of its build. A program that is a single file has no other for the assembly.
    private static DateTime BuiltAt()
    {
        string name = $"{typeof(ServerReports).Assembly.GetName().Name}.dll";
        string assembly = Path.Combine(AppContext.BaseDirectory, name);
        string? file = File.Exists(assembly) ? assembly : Env.ProcessPath;
        return file is null ? DateTime.UnixEpoch : File.GetLastWriteTimeUtc(file);
    }

    private static string Statistics(CoordinationServer server)
    {
        (long min, double mean, long max) = server.Counters.Latency;

        // If the line is missing, it serves no client: it knows no leader, or has to catch up.
        string mode = ServerMode.Of(server) is { } serving ? $"Mode: {serving}\n" : "";
        return string.Create(
            CultureInfo.InvariantCulture,
            $"""
            Latency min/avg/max: {Milliseconds(server, min):F0}/{Milliseconds(server,
                mean):0.0###}/{Milliseconds(server, max):F0}
            Received: {server.Counters.Received}
            Sent: {server.Counters.Sent}
            Connections: {server.Ports.SocketCount}
            Outstanding: {server.Ports.Outstanding}
            Zxid: 0x{server.Ensemble.LastZxid.Value:x}
            {mode}Node count: {server.Ensemble.ZnodeCount}

            """);
    }
}
