// Keeps a virtual IP alive, with keepalived or with other processes like this one. It needs CAP_NET_ADMIN and
// CAP_NET_RAW. On two hosts, with priorities 150 and 100:
//   VirtualIp --interface eth0 --vrid 51 --priority 150 --vip 10.0.0.100/24 --vip-lifetime-s 3
using System.Globalization;
using System.Runtime.InteropServices;
using Coordination;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Samples.Recipes.CommandLine;
using Coordination.Samples.Server;
using Coordination.Samples.VirtualIp;
using Coordination.Transports.Tcp.Client;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

const int Failed = 1;
const int WrongArgument = 2;

if (args is ["--help"])
{
    Console.WriteLine(Help.Text);
    return 0;
}

IgnoredSignals.StopIgnoring(IgnoredSignals.Interrupt);
try
{
    await (args switch
    {
        ["host"] => HostedAddress.RunAsync(priority: 100),
        ["host", var rank] => HostedAddress.RunAsync(ToPriority(rank)),
        ["gateway", var rank, var inner, var outer] => HostedGateway.RunAsync(ToPriority(rank), inner, outer),
        ["host" or "gateway", ..] => throw new UsageException($"{args[0]} has other arguments: see --help"),
        _ => KeepAsync(AddressPlan.Take(new Arguments(args))),
    });
    return 0;
}
catch (Exception error) when (error is UsageException or OptionsValidationException or ArgumentException)
{
    Console.Error.WriteLine(error.Message);
    return WrongArgument;
}
catch (Exception error) when (error is IOException or InvalidOperationException or UnauthorizedAccessException)
{
    // There is no such interface, or the process lacks a capability.
    Console.Error.WriteLine(error.Message);
    return Failed;
}

static async Task KeepAsync(AddressPlan plan)
{
    var stop = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
    void Stop(PosixSignalContext signal)
    {
        signal.Cancel = true;
        stop.TrySetResult();
    }

    using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
    using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
    using var hungUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop); // It would leave the address behind.
    using ILoggerFactory logs = StandardErrorLogs.Create(LogLevel.Warning);
    await using CoordinationClient? client = plan.Connect is { } servers
        ? CoordinationClient.Start(
            [new TcpTransport(servers)],
            new CoordinationClientOptions { SessionTimeout = plan.SessionTimeout, LoggerFactory = logs })
        : null;
    var events = new EventWriter();
    await using VirtualIpOwner owner = VirtualIpOwner.Start(
        plan.Addresses[0], options => plan.Configure(options.OnChange(events.WriteAsync), logs), client);
    events.WriteReady();
    if (Console.IsInputRedirected) // A process in the background is frozen if it reads from its terminal.
        _ = Task.Run(() => ObeyInput(owner));
    await stop.Task;
}

// The command "priority N" changes the priority, as a check with a weight does. The end of the input means nothing.
static void ObeyInput(VirtualIpOwner owner)
{
    while (Console.In.ReadLine() is { } line)
    {
        if (line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is ["priority", var text]
            && TryReadPriority(text, out byte priority))
            owner.Priority = priority;
        else if (line.Length > 0)
            Console.Error.WriteLine($"'{line}' is no command; there is: priority N, from 1 to 255");
    }
}

static int ToPriority(string text) => TryReadPriority(text, out byte priority)
    ? priority : throw new UsageException($"'{text}' is no priority from 1 to 255");

static bool TryReadPriority(string text, out byte priority) =>
    byte.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out priority) && priority > 0;
