using System.Diagnostics;
using System.Globalization;
using System.Net;

namespace Coordination.Load.Servers;

/// <summary>
/// Starts the process of each member of a cluster. Other settings are the defaults, with which every write is on the
/// disks of a majority before it is answered.
/// </summary>
internal static class ClusterProgram
{
    private const string Etcd = "/usr/bin/etcd";

    /// <param name="kind">The kind of server.</param>
    /// <param name="options">The options for the start.</param>
    /// <param name="members">The ports of all members.</param>
    /// <param name="self">The index of this member.</param>
    /// <param name="folder">The folder for its data.</param>
    public static ProcessStartInfo Of(
        ServerKind kind, ServerOptions options, ClusterPorts[] members, int self, string folder) => kind switch
        {
            ServerKind.OursCluster => ServerProgram.Ours(members[self].Client, Replica(options, members, self, folder)),
            ServerKind.ZooKeeperCluster => ServerProgram.Quiet("java", ZooKeeper(options, members, self, folder)),
            _ => ServerProgram.Quiet(Require(Etcd), EtcdArguments(members, self, folder)),
        };

    private static IEnumerable<string> Replica(
        ServerOptions options, ClusterPorts[] members, int self, string folder) =>
    [
        "--data", Path.Combine(folder, "replica"),
        "--id", Number(self + 1),
        "--peers", Join(members, (id, member) => $"{id}={Address(member.Peer)}"),
        .. options.TickMs is { } tick ? (string[])["--tick-ms", Number(tick)] : [],
    ];

    private static IEnumerable<string> ZooKeeper(
        ServerOptions options, ClusterPorts[] members, int self, string folder)
    {
        ZooKeeperInstallation.Require();
        File.WriteAllText(Path.Combine(folder, "myid"), Number(self + 1));
        string configuration = Path.Combine(folder, "zoo.cfg");
        File.WriteAllLines(configuration,
        [
            $"dataDir={folder}",
            $"clientPort={members[self].Client}",
            $"clientPortAddress={IPAddress.Loopback}",
            "tickTime=2000",
            "initLimit=10",
            "syncLimit=5",
            "maxClientCnxns=0",
            "admin.enableServer=false",
            "4lw.commands.whitelist=srvr,mntr",
            .. members.Select(static (member, index) =>
                $"server.{index + 1}={IPAddress.Loopback}:{member.Peer}:{member.Election}"),
        ]);
        return
        [
            .. options.JavaArguments,
            "-cp", ZooKeeperInstallation.ClassPath,
            "org.apache.zookeeper.server.quorum.QuorumPeerMain", configuration,
        ];
    }

    // etcd keeps every version of a key, so the limit for its data is raised to the highest.
    private static IEnumerable<string> EtcdArguments(ClusterPorts[] members, int self, string folder) =>
    [
        "--name", $"m{self + 1}",
        "--data-dir", Path.Combine(folder, "etcd"),
        "--listen-client-urls", $"http://{Address(members[self].Client)}",
        "--advertise-client-urls", $"http://{Address(members[self].Client)}",
        "--listen-peer-urls", $"http://{Address(members[self].Peer)}",
        "--initial-advertise-peer-urls", $"http://{Address(members[self].Peer)}",
        "--initial-cluster", Join(members, (id, member) => $"m{id}=http://{Address(member.Peer)}"),
        "--quota-backend-bytes", Number(8L << 30),
        "--log-level", "error",
    ];

    private static string Join(ClusterPorts[] members, Func<int, ClusterPorts, string> name) =>
        string.Join(',', members.Select((member, index) => name(index + 1, member)));

    private static string Address(int port) => $"{IPAddress.Loopback}:{Number(port)}";

    private static string Number(long value) => value.ToString(CultureInfo.InvariantCulture);

    private static string Require(string program) => File.Exists(program)
        ? program
        : throw new UsageException($"etcd is not at {program} (apt-get install etcd-server).");
}
