using System.Diagnostics;
using System.Net.Sockets;
using Coordination.Interop.Tests.Tcp;
using Coordination.Recipes.Containers.Engines;
using Coordination.Tests.Samples.Commands;

namespace Coordination.Interop.Tests.Containers;

/// <summary>
/// A real Docker engine with a socket and a folder of its own, so that several of them stand for several hosts. Its
/// containers have no network, unless the test makes a bridge for them. Dispose it, and nothing of it is left.
/// </summary>
internal sealed class EngineProcess : IAsyncDisposable
{
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("engine-");
    private readonly string[] _options;
    private readonly HttpClient _http;
    private Process? _process;

    private EngineProcess(string[] options)
    {
        _options = options;
        Client = new DockerEngine(new DockerEngineOptions { Endpoint = new Uri(Address) });
        _http = new HttpClient(new SocketsHttpHandler { ConnectCallback = ConnectAsync })
        {
            BaseAddress = new Uri("http://engine/"),
        };
    }

    /// <summary>The address, as the agent takes it.</summary>
    public string Address => "unix://" + SocketPath;

    public DockerEngine Client { get; }

    /// <summary>The last lines of its log.</summary>
    public string LogTail => string.Join('\n', File.ReadLines(LogPath).TakeLast(10));

    private string SocketPath => Path.Combine(_folder.FullName, "socket");

    private string LogPath => Path.Combine(_folder.FullName, "log");

    private string StatePath => Path.Combine(_folder.FullName, "exec");

    /// <summary>Starts an engine, and waits until it serves. Skips the test if there is none.</summary>
    /// <param name="options">Further arguments of <c>dockerd</c>.</param>
    public static async Task<EngineProcess> StartAsync(params string[] options)
    {
        Counterpart.Require(EngineInstallation.Missing);
        var engine = new EngineProcess(options);
        try
        {
            await engine.StartAgainAsync();
            return engine;
        }
        catch
        {
            await engine.KillAsync(); // Its folder stays, with the log.
            throw;
        }
    }

    /// <summary>Creates a container and starts it. Returns its id.</summary>
    public async Task<string> RunAsync(ContainerSpec spec)
    {
        string id = await Client.CreateAsync(spec);
        await Client.StartAsync(id);
        return id;
    }

    /// <summary>Does something that <see cref="IContainerEngine"/> has no call for.</summary>
    /// <param name="id">The container.</param>
    /// <param name="action">The end of the path in the engine's API, such as <c>pause</c>.</param>
    public async Task DoAsync(string id, string action)
    {
        using HttpResponseMessage answer = await _http.PostAsync($"containers/{id}/{action}", content: null);
        Assert.True(answer.IsSuccessStatusCode, await answer.Content.ReadAsStringAsync());
    }

    /// <summary>Starts the engine after its end, and waits until it serves.</summary>
    public async Task StartAgainAsync()
    {
        // It names a process that died with the last engine. If nobody has reaped it, the next one takes it for alive.
        string stale = Path.Combine(StatePath, "containerd", "containerd.pid");
        if (File.Exists(stale))
            File.Delete(stale);
        _process?.Dispose();
        _process = Launch();
        using var late = new CancellationTokenSource(StartTimeout);
        using var retry = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        while (!await ServesAsync())
        {
            if (_process.HasExited || late.IsCancellationRequested)
                throw new InvalidOperationException($"The engine did not start:\n{File.ReadAllText(LogPath)}");
            await retry.WaitForNextTickAsync();
        }
    }

    /// <summary>Ends the engine at once, as a crash does. Its containers run on.</summary>
    public async Task KillAsync()
    {
        if (_process is not { HasExited: false } running)
            return;
        running.Kill();
        await running.WaitForExitAsync();
    }

    /// <summary>Asks the engine to end. It stops its containers before.</summary>
    public async Task EndAsync()
    {
        await SignalAsync("TERM");
        await RecipeEvents.ExitAsync(Running);
    }

    public Task FreezeAsync() => SignalAsync("STOP");

    public Task ThawAsync() => SignalAsync("CONT");

    public async ValueTask DisposeAsync()
    {
        if (Running.HasExited)
            await StartAgainAsync(); // Its containers may run on, and only the engine can end them.
        else
            await ThawAsync(); // The test may have failed meanwhile.
        await RemoveContainersAsync();
        await EndAsync();
        Running.Dispose();
        _http.Dispose();
        await Client.DisposeAsync();
        await UnmountAsync();
        _folder.Delete(recursive: true);
    }

    private Process Running => _process ?? throw new InvalidOperationException("The engine was not started.");

    private Process Launch()
    {
        // The log goes to a file. Containers outlive the engine, and would keep a pipe open.
        string[] words = ["-c", "exec \"$0\" \"$@\" >>\"$ENGINE_LOG\" 2>&1", .. Command()];
        var start = new ProcessStartInfo("sh", words);
        start.Environment["ENGINE_LOG"] = LogPath;
        start.Environment["PATH"] = string.Join(':', EngineInstallation.Folders);
        return Process.Start(start)!; // Not null: no shell is asked to start it.
    }

    private string[] Command() =>
    [
        EngineInstallation.PathOf(EngineInstallation.Daemon),
        "--host", Address,
        "--data-root", Path.Combine(_folder.FullName, "data"),
        "--exec-root", StatePath,
        "--pidfile", Path.Combine(_folder.FullName, "pid"),
        "--storage-driver", "vfs", // It works on every file system.
        "--iptables=false", "--ip-masq=false", "--ip-forward=false",
        .. _options.Contains("--bridge") ? Array.Empty<string>() : ["--bridge", "none"],
        .. _options,
    ];

    private async Task<bool> ServesAsync()
    {
        using var late = new CancellationTokenSource(AnswerTimeout);
        try
        {
            await Client.PingAsync(late.Token);
            return true;
        }
        catch (Exception notYet) when (notYet is ContainerEngineException or OperationCanceledException)
        {
            return false;
        }
    }

    private async Task RemoveContainersAsync()
    {
        IReadOnlyList<ContainerSummary> left =
            await Client.ListAsync(new ContainerFilter { IncludesStopped = true });

        // Each request has a time limit, so only a few are sent at once.
        await Parallel.ForEachAsync(
            left, new ParallelOptions { MaxDegreeOfParallelism = 8 },
            async (one, token) => await Client.RemoveAsync(one.Id, force: true, token));
    }

    /// <summary>The engine leaves mounts behind if it was killed.</summary>
    private async Task UnmountAsync()
    {
        string[] mounts =
        [
            .. File.ReadLines("/proc/self/mountinfo").Select(line => line.Split(' ')[4])
                .Where(path => path.StartsWith(_folder.FullName, StringComparison.Ordinal)),
        ];
        foreach (string mount in mounts)
            await OtherProgram.RunAsync("umount", ["--lazy", mount]);
    }

    private async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint(SocketPath), cancellationToken);
        return new NetworkStream(socket, ownsSocket: true);
    }

    private Task SignalAsync(string signal) => RecipeEvents.SignalAsync(Running, signal);
}
