// A small application of three processes. Together they are the cluster that it needs: each has a replica of the tree
// with its own directory. One process sells tickets, and each ticket has a unique number. The process with the leading
// replica is killed during the work, and the sale goes on. Then all are killed and started again. The counter of
// tickets loses no step, so no ticket is sold twice.
using System.Diagnostics;
using System.Globalization;
using System.Net;
using Coordination;
using Coordination.Recipes.Counters;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;

const int Replicas = 3;
const int Tickets = 20;

if (args is [var id, var members, var clientPort, var folder])
{
    var endPoint = new IPEndPoint(IPAddress.Loopback, int.Parse(clientPort, CultureInfo.InvariantCulture));
    await SellAsync(byte.Parse(id, CultureInfo.InvariantCulture), members, endPoint, folder);
    return 0;
}

int[] ports = FreePorts.Draw(2 * Replicas);
string named = string.Join(',', ports.Take(Replicas).Select((port, i) => $"{i + 1}=127.0.0.1:{port}"));
var cluster = new ClusterStatus(ports[Replicas..]);
DirectoryInfo data = Directory.CreateTempSubdirectory("embedded-cluster-");
var sales = new TicketOffice();
Process[] processes = StartAll();
try
{
    string seller = await sales.SoldAsync(Tickets);
    int leader = await cluster.FindLeaderAsync();
    Console.WriteLine($"Process {leader} leads the cluster, and process {seller} sells tickets.");

    processes[leader - 1].Kill();
    await processes[leader - 1].WaitForExitAsync();
    int next = await cluster.FindLeaderAsync(except: leader);
    seller = await sales.SoldAsync(Tickets);
    Console.WriteLine($"Process {leader} was killed. Process {next} leads, and process {seller} sells tickets.");

    KillAll();
    processes = StartAll();
    seller = await sales.SoldAsync(Tickets);
    Console.WriteLine($"All were killed and started again. Process {seller} sells tickets.");
    Console.WriteLine($"No ticket was sold twice: {sales.AreUnique}.");
    return sales.AreUnique ? 0 : 1;
}
finally
{
    KillAll();
    data.Delete(recursive: true);
}

Process[] StartAll() => [.. Enumerable.Range(1, Replicas).Select(i => Start(i, named, cluster, data, sales))];

void KillAll()
{
    Array.ForEach(processes, process => process.Kill());
    Array.ForEach(processes, process => process.WaitForExit());
}

// The work of each process. It has a replica with a client, and a port that tells whether it leads.
static async Task SellAsync(byte id, string named, IPEndPoint endPoint, string folder)
{
    RaftPeer[] members = [.. named.Split(',').Select(member => new RaftPeer((byte)(member[0] - '0'), member[2..]))];
    var options = new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(3) };
    await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions
    {
        Replica = id,
        Peers = members,
        Directory = folder,
        PeerSecret = "known to the members alone",
    });
    await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport, options);
    await using var server = CoordinationServer.Start(replica.Ensemble, new() { EndPoint = endPoint });
    await client.Election("/seller").RunAsLeaderAsync(async (_, stopWhen) =>
    {
        AtomicCounter tickets = client.Counter("/tickets");
        while (!stopWhen.IsCancellationRequested)
            Console.WriteLine($"{id} {await tickets.AddAsync(1, stopWhen)}");
    });
}

static Process Start(int id, string members, ClusterStatus cluster, DirectoryInfo data, TicketOffice sales)
{
    string program = typeof(TicketOffice).Assembly.Location;
    string folder = Path.Combine(data.FullName, $"{id}");
    var start = new ProcessStartInfo("dotnet", [program, $"{id}", members, $"{cluster.PortOf(id)}", folder])
    {
        RedirectStandardOutput = true,
    };
    Process process = Process.Start(start)!; // Not null: this always starts a new process.
    process.OutputDataReceived += (_, line) => sales.Add(line.Data);
    process.BeginOutputReadLine();
    return process;
}
