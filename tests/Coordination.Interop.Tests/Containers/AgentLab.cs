using System.Text.Json;
using Coordination.Interop.Tests.Tcp;
using Coordination.Tests.Samples.ContainerAgent;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Containers;

/// <summary>
/// A host: a real engine, and <c>samples/ContainerAgent</c>, which registers the containers of the engine in a tree of
/// ours. Another process of the sample follows the tree.
/// </summary>
internal sealed class AgentLab : IAsyncDisposable
{
    public const string Host = "h1";

    private const int UsualGraceMs = 60_000;
    private const int PatientTimeoutMs = 60_000; // An engine on a busy machine must not count as frozen.

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-agent-");
    private readonly OurServer _server = OurServer.Start();
    private readonly int _graceMs;
    private readonly int _timeoutMs;
    private AgentProcess? _agent;
    private AgentProcess? _view;

    private AgentLab(EngineProcess engine, int graceMs, int timeoutMs)
    {
        Engine = engine;
        _graceMs = graceMs;
        _timeoutMs = timeoutMs;
    }

    public EngineProcess Engine { get; }

    /// <summary>The agent of the host.</summary>
    public AgentProcess Agent => _agent ?? throw new InvalidOperationException("The agent was not started.");

    /// <summary>The arguments that lead to the tree.</summary>
    public string[] Place => ["--connect", _server.ConnectString, "--root", "/lab"];

    private string StateFile => Path.Combine(_folder.FullName, "session");

    /// <summary>Starts all of it, or skips the test if there is no engine.</summary>
    /// <param name="graceMs">How long containers of a lost engine stay.</param>
    /// <param name="timeoutMs">The time without an answer after which the engine counts as lost.</param>
    /// <param name="options">Further arguments of <c>dockerd</c>.</param>
    public static async Task<AgentLab> StartAsync(
        int graceMs = UsualGraceMs, int timeoutMs = PatientTimeoutMs, params string[] options)
    {
        var lab = new AgentLab(await EngineProcess.StartAsync(options), graceMs, timeoutMs);
        try
        {
            await TestImage.BuildAsync(lab.Engine.Client);
            lab._agent = await lab.StartAgentAsync(Host, lab.Engine, "--state", lab.StateFile);
            lab._view = AgentProcess.Start(["instances", .. lab.Place, "--follow"]);
            Assert.Equal("synced", (await lab._view.ReadAsync()).GetProperty("op").GetString());
            return lab;
        }
        catch
        {
            await lab.DisposeAsync();
            throw;
        }
    }

    /// <summary>The same for a test that takes several seconds. At a smaller scale such a test is skipped.</summary>
    /// <param name="scale">The scale from which the test runs.</param>
    /// <param name="graceMs">How long containers of a lost engine stay.</param>
    /// <param name="timeoutMs">The time without an answer after which the engine counts as lost.</param>
    /// <param name="options">Further arguments of <c>dockerd</c>.</param>
    public static Task<AgentLab> StartForSlowTestAsync(
        int scale = 2, int graceMs = UsualGraceMs, int timeoutMs = PatientTimeoutMs, params string[] options)
    {
        TestScale.SkipIfQuick(scale);
        return StartAsync(graceMs, timeoutMs, options);
    }

    /// <summary>Starts an agent, and waits until it has registered all containers of its engine.</summary>
    public Task<AgentProcess> StartAgentAsync(string host, EngineProcess engine, params string[] more) =>
        AgentProcess.StartReadyAsync(
        [
            "agent", .. Place, "--engine", engine.Address, "--host", host, "--host-ip", "127.0.0.1",
            "--session-ms", "30000", "--engine-grace-ms", $"{_graceMs}", "--resync-ms", "30000", "--expose", "all",
            "--engine-timeout-ms", $"{_timeoutMs}", .. more,
        ]);

    /// <summary>Kills the agent, and starts another one.</summary>
    /// <param name="keepsSession">Whether the other one continues its session.</param>
    public async Task RestartAgentAsync(bool keepsSession)
    {
        if (_agent is not null)
            await _agent.DisposeAsync();
        if (!keepsSession)
            File.Delete(StateFile);
        _agent = await StartAgentAsync(Host, Engine, "--state", StateFile);
    }

    public ValueTask<CoordinationClient> ConnectAsync() =>
        CoordinationClient.ConnectAsync(new TcpTransport(ConnectionString.Parse(_server.ConnectString)));

    /// <summary>Reads the next change of any container.</summary>
    public async Task<SeenChange> NextAsync()
    {
        AgentProcess view = _view ?? throw new InvalidOperationException("Nobody follows the tree.");
        while (true)
        {
            JsonElement line = await view.ReadAsync();
            if (SeenChange.Read(line) is { } change)
                return change;
        }
    }

    /// <summary>Reads the next change of a container.</summary>
    public async Task<SeenChange> NextOfAsync(string id)
    {
        SeenChange change;
        do
            change = await NextAsync();
        while (change.Id != id);
        return change;
    }

    /// <summary>Reads until a container is gone.</summary>
    public async Task WaitForRemovalAsync(string id)
    {
        while (!(await NextOfAsync(id)).IsRemoval)
        {
            // It may be shown as draining first.
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (_view is not null)
            await _view.DisposeAsync();
        if (_agent is not null)
            await _agent.DisposeAsync();
        await Engine.DisposeAsync();
        await _server.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
