// A small orchestrator, made of the recipes. A service is described in the tree. The elected scheduler finds room for
// its containers in the pool of all hosts, and the hosts run and register them. Clients reach them by name, and through
// a balancer. The service grows and shrinks, and a host dies with the scheduler.
//   dotnet run --project samples/MiniCluster [-- --placement crush]
// The engines are inside this process. With Docker engines, and Debian's busybox-static for the image:
//   dotnet run --project samples/MiniCluster -- --engines A,B,C --registry 127.0.0.1:5000
// With a virtual IP for the balancer, which needs CAP_NET_ADMIN and CAP_NET_RAW, and an interface for each host:
//   dotnet run --project samples/MiniCluster -- --vip 10.0.0.100/24 --interfaces A,B,C
using Coordination;
using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Instances;
using Coordination.Recipes.Naming;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Tracking;
using Coordination.Samples.Server;
using Coordination.Transports.InMemory;
using Microsoft.Extensions.Logging;
using MiniCluster;

if (Settings.TryParse(args) is not { } settings)
{
    Console.Error.WriteLine(Settings.Usage);
    return 2;
}

// A real engine can fail, and then the hosts try again and again. Their warnings tell why the story does not go on.
using ILoggerFactory logs = StandardErrorLogs.Create(settings.HasRealEngines ? LogLevel.Warning : LogLevel.None);
await using InMemoryEnsemble ensemble = InMemoryEnsemble.Start();
await using CoordinationClient client = await CoordinationClient.ConnectAsync(
    ensemble.Transport, new CoordinationClientOptions { LoggerFactory = logs });
IContainerEngine[] engines = settings.Connect();
string[] names = [.. engines.Select(static (_, index) => $"host-{index + 1}")];
var cluster = new Operator(client);
await cluster.PrepareAsync(names);

var web = new ServiceSpec
{
    Name = "web",
    Image = $"{settings.Registry}/mini-cluster/web:1",
    Port = 8080,
    UsesCrush = settings.UsesCrush,
};
await WebImage.PublishAsync(engines[0], web.Image);
Console.WriteLine("The image is built on host-1 and pushed to the registry.");

// In production these are separate machines. The first one is going to die, so its session should expire soon.
var hosts = new List<ClusterHost> { await StartAsync(index: 0, sessionSeconds: 3) };
Console.WriteLine($"{await cluster.FindElectedAsync(ClusterPaths.Scheduler)} is elected as the scheduler.");
if (settings.VirtualIp is not null)
    Console.WriteLine($"{await cluster.FindElectedAsync(ClusterPaths.Address)} owns {settings.VirtualIp}.");
for (int index = 1; index < engines.Length; index++)
    hosts.Add(await StartAsync(index, sessionSeconds: 10));

await ScaleAsync(2);
await using ServiceResolver resolver = await client.Services().ResolveAsync(web.Name);
Console.WriteLine($"Found by name: {await Visitor.VisitAsync(2, FindByNameAsync)}.");
var balancing = new TcpBalancerOptions
{
    EndPoint = settings.Balancer,
    Service = web.Name,
    Check = static server => new HttpCheck(new Uri($"http://{server}/")) { Interval = TimeSpan.FromSeconds(0.2) },
};
await using TcpBalancer balancer = await TcpBalancer.StartAsync(balancing, client);
Console.WriteLine($"Behind the balancer: {await Visitor.VisitAsync(2, FindBalancerAsync)}.");

IReadOnlyList<ContainerInstance> containers = await ScaleAsync(5);
Console.WriteLine($"Behind the balancer: {await Visitor.VisitAsync(5, FindBalancerAsync)}.");

int leftCount = containers.Count(one => one.Host != names[0]);
await hosts[0].KillAsync();
Console.WriteLine("host-1 dies, and the scheduler with it.");
if (settings.VirtualIp is not null)
{
    string? owner = await cluster.FindElectedAsync(ClusterPaths.Address, lostHost: names[0]);
    Console.WriteLine($"{owner} owns {settings.VirtualIp}, and the balancer is at {balancer.EndPoint}.");
}

Console.WriteLine($"Behind the balancer: {await Visitor.VisitAsync(leftCount, FindBalancerAsync)}.");
Show(await cluster.WaitForAsync(web.Name, 5, lostHost: names[0]));
Console.WriteLine($"Behind the balancer: {await Visitor.VisitAsync(5, FindBalancerAsync)}.");

await ScaleAsync(2);
await cluster.RemoveAsync(web.Name);
Console.WriteLine("The service is removed, and its containers are gone.");

foreach (ClusterHost host in hosts.Skip(1))
    await host.DisposeAsync();
foreach (IContainerEngine engine in engines)
    await engine.DisposeAsync();
return 0;

async Task<ClusterHost> StartAsync(int index, int sessionSeconds)
{
    var options = new CoordinationClientOptions
    {
        SessionTimeout = TimeSpan.FromSeconds(sessionSeconds),
        LoggerFactory = logs,
    };
    ClusterHost host = await ClusterHost.StartAsync(ensemble.Transport, names[index], engines[index], options);
    if (settings.VirtualIp is not null)
        host.StandForAddress(settings.VirtualIp, settings.Interfaces[index]);
    return host;
}

async Task<IReadOnlyList<ContainerInstance>> ScaleAsync(int count)
{
    await cluster.AskAsync(web with { Count = count });
    IReadOnlyList<ContainerInstance> placed = await cluster.WaitForAsync(web.Name, count);
    Show(placed);
    return placed;
}

async ValueTask<Uri> FindByNameAsync()
{
    using ServicePick pick = await resolver.PickAsync();
    return pick.Instance.ToUri();
}

ValueTask<Uri> FindBalancerAsync() => ValueTask.FromResult(new Uri($"http://{balancer.EndPoint}/"));

static void Show(IReadOnlyList<ContainerInstance> containers) => Console.WriteLine(
    $"{containers.Count} containers run: " + string.Join(", ", containers.CountBy(static one => one.Host)
        .OrderBy(static host => host.Key, StringComparer.Ordinal).Select(static host => $"{host.Value} on {host.Key}"))
    + ".");
