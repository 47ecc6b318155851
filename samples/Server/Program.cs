// A small server program: an ensemble in this process, with a port for every client that speaks ZooKeeper's protocol.
// With a directory it stores every answered write. Without one, the data ends with the process.
using System.Net.Sockets;
using Coordination.Samples.Server;
using Coordination.Transports.Raft;
using Coordination.Transports.Tcp.Server;
using Coordination.Transports.Tcp.Server.Admin;
using Coordination.Transports.Tcp.Tls;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

const int WrongFlag = 2;

// These come first: until then, a signal kills the process.
using var stopping = new Stopping();
using var hangups = new HangupGuard(args);
IgnoredSignals.StopIgnoring(IgnoredSignals.FileTooLarge);

// The thread that receives a request also answers it, without the thread pool, as no answer waits for anything. .NET
// reads this setting only from the environment, when the first socket is created.
Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");

if (args is ["--help"])
{
    Console.WriteLine(Help.Text);
    return 0;
}

using ILoggerFactory logs = StandardErrorLogs.Create();
stopping.Logger = logs.CreateLogger<Stopping>();
hangups.Logger = logs.CreateLogger<HangupGuard>();
ServerFlags flags = ServerFlags.Parse(args, out string? fault, logs.CreateLogger<PemCertificate>());
if (fault is not null)
{
    Console.Error.WriteLine(fault);
    return WrongFlag;
}

flags.Ensemble.LoggerFactory = logs;
flags.Server.LoggerFactory = logs;
if (flags.TlsServer is { } tls)
    tls.LoggerFactory = logs;

try
{
    ILogger log = logs.CreateLogger<StoredData>();
    (flags.Ensemble as RaftReplicaOptions)?.Validate(); // Filling may take minutes.
    if (flags.Stored.HasSource)
        ClientPorts.RequireFree(flags); // Once the replica has started, the directory cannot be filled again.
    if (flags.Ensemble is RaftReplicaOptions durable)
        await flags.Stored.FillAsync(durable.Directory, log);
    if (flags.Stored.HasSource && stopping.Asked.IsSet)
    {
        log.LogWarning("The directory is filled, but the replica was not started. You can still fill it again.");
        return stopping.Status;
    }

    await using ServedEnsemble served = ServedEnsemble.Start(flags.Ensemble);
    flags.WarnOfUnauthenticatedPeers(logs.CreateLogger<ServerFlags>());
    flags.WarnOfUnusedTls(logs.CreateLogger<ServerFlags>());
    flags.WarnOfLateFailures(logs.CreateLogger<ServerFlags>());
    using IDisposable? saving = served.Replica is { } replica ? flags.Stored.SaveOnSignal(replica, log) : null;
    hangups.NoteReady();
    await using CoordinationServer server = CoordinationServer.Start(served.Ensemble, flags.Server);
    await using CoordinationServer? secure =
        flags.TlsServer is null ? null : CoordinationServer.Start(served.Ensemble, flags.TlsServer);
    await using AdminServer? admin =
        flags.MetricsPort is { } port ? AdminServer.Start(server, port) : null;
    using CancellationTokenRegistration failed = served.Failed.Register(stopping.Fail);
    SayReady(server);
    stopping.Asked.Wait();

    // Before its ports: another replica leads by then, and clients go on there.
    await served.DisposeAsync();
    flags.Stored.AwaitBackup();
    return stopping.Status;
}
catch (OptionsValidationException error)
{
    // Some flags contradict each other, such as --id and --peers.
    Console.Error.WriteLine(FlagFault.OfOptions(error.Failures.First()));
    return WrongFlag;
}
catch (Exception error) when (error is IOException or UnauthorizedAccessException)
{
    // The directory is in use, is damaged, or belongs to another replica; or its source cannot be read.
    Console.Error.WriteLine(FlagFault.OfFiles(error.Message));
    return 1;
}
catch (SocketException error)
{
    // A port is in use, or the address does not belong to this machine.
    Console.Error.WriteLine($"{flags.Server.EndPoint} or another port asked for: {FlagFault.OfOptions(error.Message)}");
    return 1;
}

void SayReady(CoordinationServer server)
{
    try
    {
        Console.WriteLine($"ready {server.EndPoint}");
    }
    catch (Exception error) when (error is IOException or UnauthorizedAccessException)
    {
        logs.CreateLogger<CoordinationServer>()
            .LogWarning("The server is ready, but cannot write that to standard output: {Reason}", error.Message);
    }
}
