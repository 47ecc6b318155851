// One address for all live instances of a service. One dies, another one drains, and the clients go on.
//   dotnet run --project samples/LoadBalancer [-- 10.0.0.100:80]
using System.Net.Sockets;
using Coordination;
using Coordination.Recipes.Naming;
using Coordination.Recipes.VirtualIp.Balancing;
using Coordination.Recipes.VirtualIp.Tracking;
using LoadBalancer;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

string address = args.FirstOrDefault() ?? "127.0.0.1:0"; // Or the virtual IP, and the port of the service.
HostApplicationBuilder builder = Host.CreateApplicationBuilder();
builder.Logging.SetMinimumLevel(LogLevel.Critical);

try
{
    builder.AddCoordination(c => c.UseInMemory());
    builder.Services.AddTcpBalancer(address, options =>
    {
        options.Service = "greetings";
        options.Strategy = BalancingStrategy.LeastConnections;
        options.Check = server => new TcpCheck(server.Host, server.Port) { Interval = TimeSpan.FromSeconds(0.5) };
    });
}
catch (ArgumentException error)
{
    Console.Error.WriteLine(error.Message);
    return 2;
}

using IHost host = builder.Build();
try
{
    await host.StartAsync();
}
catch (SocketException error)
{
    Console.Error.WriteLine($"{address}: {error.Message}");
    return 1;
}

ServiceDirectory services = host.Services.GetRequiredService<ICoordinationClient>().Services();
TcpBalancer balancer = host.Services.GetRequiredService<TcpBalancer>();

// In production these are programs on other machines.
GreetingServer[] servers = [new("A"), new("B"), new("C")];
ServiceRegistration[] registrations = [.. await Task.WhenAll(servers.Select(RegisterAsync))];
await WaitForServersAsync(3);
Console.WriteLine($"Clients are served by {await ServedByAsync(count: 3)}.");

servers[1].Dispose();
Console.WriteLine($"B has died. Clients are served by {await ServedByAsync(count: 2)}.");
await WaitForServersAsync(2);
Console.WriteLine("The balancer has noticed it.");

await registrations[2].DrainAsync();
await WaitForServersAsync(1);
Console.WriteLine($"C drains. Clients are served by {await ServedByAsync(count: 1)}.");

foreach (ServiceRegistration registration in registrations)
    await registration.DisposeAsync();
await host.StopAsync();
return 0;

async Task<ServiceRegistration> RegisterAsync(GreetingServer server) => await services.RegisterAsync(
    new ServiceInstance { Name = "greetings", Id = server.Name, Address = "127.0.0.1", Port = server.Port });

async Task WaitForServersAsync(int count)
{
    await foreach (BalancerView view in balancer.WatchAsync())
    {
        if (view.Servers.Count(one => one is { IsUp: true, Server.Weight: > 0 }) == count)
            return;
    }
}

// Connects six clients, and more until this many servers have answered.
async Task<string> ServedByAsync(int count)
{
    var names = new SortedSet<string>();
    for (int clients = 0; clients < 6 || names.Count < count; clients++)
    {
        using var client = new TcpClient();
        await client.ConnectAsync(balancer.EndPoint);
        using var reader = new StreamReader(client.GetStream());
        names.Add(await reader.ReadToEndAsync());
    }

    return string.Join(", ", names);
}
