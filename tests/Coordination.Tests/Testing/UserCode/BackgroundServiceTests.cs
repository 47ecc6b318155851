using Coordination.Testing;
using Coordination.Testing.Rewriter;
using Microsoft.Extensions.Hosting;
using Mono.Cecil;

namespace Coordination.Tests.Testing.UserCode;

/// <summary>Background services get a base class that starts them in the simulation.</summary>
public sealed class BackgroundServiceTests
{
    private static readonly TypeDefinition Simulated =
        new Replacements(ModuleDefinition.ReadModule(typeof(Simulation).Assembly.Location)).BackgroundService;

    [Theory]
    [InlineData(nameof(Worker), nameof(Greeter))]
    [InlineData(nameof(Greeter), nameof(Worker))]
    public void A_service_with_a_base_class_of_its_own_starts_in_the_simulation(string first, string second)
    {
        ModuleDefinition application = ModuleDefinition.ReadModule(typeof(Greeter).Assembly.Location);

        BackgroundServices.Rebase(Find(application, first), Simulated, static _ => null);
        BackgroundServices.Rebase(Find(application, second), Simulated, static _ => null);

        Assert.Equal(Simulated.FullName, Find(application, nameof(Worker)).BaseType.FullName);
        TypeDefinition greeter = Find(application, nameof(Greeter));
        Assert.Equal(nameof(Worker), greeter.BaseType.Name);
        Assert.Equal(Simulated.FullName, BaseCalledBy(greeter));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void A_base_class_in_another_project_counts_if_that_project_is_rewritten_too(bool isRewritten)
    {
        ModuleDefinition application = ModuleDefinition.ReadModule(typeof(Greeter).Assembly.Location);
        TypeDefinition greeter = Find(application, nameof(Greeter));
        greeter.BaseType = new TypeReference("", "Worker", application, new AssemblyNameReference("Common", new()));

        BackgroundServices.Rebase(greeter, Simulated, _ => isRewritten ? Find(application, nameof(Worker)) : null);

        Assert.Equal(isRewritten ? Simulated.FullName : typeof(BackgroundService).FullName, BaseCalledBy(greeter));
    }

    private static string BaseCalledBy(TypeDefinition greeter) =>
        greeter.Methods.Single(method => method.Name == nameof(Greeter.StartAsync))
            .Body.Instructions.Select(at => at.Operand).OfType<MethodReference>().Single().DeclaringType.FullName;

    private static TypeDefinition Find(ModuleDefinition application, string name) =>
        application.GetTypes().Single(type =>
            type.Name == name && type.DeclaringType?.Name == nameof(BackgroundServiceTests));

    private abstract class Worker : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken) => Task.CompletedTask;
    }

    private sealed class Greeter : Worker
    {
        public override Task StartAsync(CancellationToken cancellationToken) => base.StartAsync(cancellationToken);
    }
}
