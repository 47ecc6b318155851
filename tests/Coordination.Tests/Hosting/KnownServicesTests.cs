using Coordination.Hosting;
using Coordination.Recipes.Naming;
using Coordination.Tests.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.Hosting;

public sealed class KnownServicesTests
{
    [Fact]
    public void The_instances_of_a_service_are_forgotten_with_its_name()
    {
        var world = new InMemoryClient();
        using ServiceProvider provider =
            new ServiceCollection().AddSingleton<ICoordinationClient>(world.Connect()).BuildServiceProvider();
        var services =
            new HostServices(provider, Options.Create(new CoordinationServicesOptions()), NullLoggerFactory.Instance);
        using var known = new KnownServices(services, NullLogger<KnownServices>.Instance);
        Register("stays");
        world.Finish(Register("goes").DisposeAsync());

        world.Finish(services.Client.DeleteAsync(services.Directory.Path / "goes"));
        world.Clock.RunPosted();

        Assert.Equal("stays", Assert.Single(known.Recall(["stays", "goes"])).Name);

        ServiceRegistration Register(string name)
        {
            ServiceRegistration registration = world.Finish(
                services.Directory.RegisterAsync(new ServiceInstance { Name = name, Address = "host", Port = 1 }));
            known.Note(name, world.Finish(services.Directory.WatchAsync(name).FirstAsync()));
            return registration;
        }
    }
}
