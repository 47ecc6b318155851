using Coordination.Recipes.Containers.Engines;
using Coordination.Recipes.Containers.Registration;
using Coordination.Samples.Recipes.CommandLine;

namespace Coordination.Samples.ContainerAgent.Commands;

/// <summary><c>agent</c>: registers the running containers of an engine until it is told to stop.</summary>
internal sealed class AgentCommand : ClientCommand
{
    private const int DefaultMs = 30_000;
    private const int DefaultTimeoutMs = 3_000;
    private const int LeastMs = 100;
    private const int MostTimeoutMs = 10 * 60 * 1_000;
    private const int MostResyncMs = 24 * 60 * 60 * 1_000;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly DockerEngineOptions _engine;
    private readonly ContainerRegistrationOptions _options;

    public AgentCommand(Arguments arguments)
        : base(arguments)
    {
        StateFile = arguments.TakeText("--state");
        _engine = new DockerEngineOptions { Endpoint = TakeAddress(arguments) };
        _options = new ContainerRegistrationOptions
        {
            Host = arguments.TakeRequired("--host"),
            HostAddress = arguments.TakeText("--host-ip"),
            Root = ContainersPath,
            Exposure = arguments.TakeChoice("--expose", "all", "labelled", "all") == "all"
                ? ContainerExposure.All : ContainerExposure.Labelled,
            EngineGrace = TimeSpan.FromMilliseconds(arguments.TakeNumber("--engine-grace-ms", DefaultMs)),
            EngineTimeout = TimeSpan.FromMilliseconds(
                arguments.TakeNumber("--engine-timeout-ms", DefaultTimeoutMs, LeastMs, MostTimeoutMs)),
            ResyncInterval = TimeSpan.FromMilliseconds(
                arguments.TakeNumber("--resync-ms", DefaultMs, LeastMs, MostResyncMs)),
        };
    }

    protected override async Task<int> RunAsync(Shell shell, CoordinationClient client)
    {
        await using var engine = new DockerEngine(_engine);
        await using var registrar = ContainerRegistrar.Start(client, engine, _options);
        await registrar.WaitUntilSyncedAsync(shell.Stop);
        shell.Output.WriteReady();
        while (registrar.State is not (ContainerRegistrarState.Replaced or ContainerRegistrarState.Stopped))
            await Task.Delay(Interval, shell.Stop);

        // The later agent replaces the registrations one by one. The end of this session would remove them first.
        if (registrar.State == ContainerRegistrarState.Replaced)
            await client.DetachAsync();
        throw new InvalidOperationException(
            $"The containers of '{registrar.Host}' are not registered any more: {registrar.State}.");
    }

    private static Uri TakeAddress(Arguments arguments)
    {
        string text = arguments.TakeRequired("--engine");
        bool isAddress = Uri.TryCreate(text, UriKind.Absolute, out Uri? address)
            && address.Scheme is "unix" or "tcp" or "http" or "https";
        return isAddress && address is not null
            ? address : throw new UsageException($"--engine: '{text}' is no address such as unix:///run/docker.sock");
    }
}
