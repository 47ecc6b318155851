using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Recipes.VirtualIp.Tracking;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace Coordination.Samples.VirtualIp;

/// <summary>
/// The same in a .NET host, as an application would do it: <c>host PRIORITY</c>. The address follows a web server on
/// the same machine.
/// </summary>
internal static class HostedAddress
{
    public static async Task RunAsync(int priority)
    {
        HostApplicationBuilder builder = Host.CreateApplicationBuilder();

        var web = new HttpCheck(new Uri("http://127.0.0.1:8080/health")) { Fall = 3 };
        builder.Services.AddVirtualIp("10.0.0.100/24", o => o.UseVrrp(vrid: 51, priority).Track(web).OnChange(Tell));
        builder.Services.AddHealthChecks().AddVirtualIps();

        await builder.Build().RunAsync();
    }

    private static ValueTask Tell(VirtualIpStatus status)
    {
        Console.WriteLine($"{status.Since:T} {status}");
        return ValueTask.CompletedTask;
    }
}
