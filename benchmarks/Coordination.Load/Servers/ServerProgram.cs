using System.Diagnostics;
using System.Globalization;
using System.Net;

namespace Coordination.Load.Servers;

/// <summary>Describes how the process of each server is started.</summary>
internal static class ServerProgram
{
    private const string PublishCommand =
        "dotnet publish samples/Server -c Release -p:PublishAot=true -o artifacts/server-aot";

    // This is benchmarks/Coordination.Load/bin/CONFIGURATION/FRAMEWORK below the root of the repository.
    private static readonly DirectoryInfo Built = new(AppContext.BaseDirectory.TrimEnd('/'));
    private static readonly string Root =
        Path.GetFullPath(Path.Combine(Built.FullName, "..", "..", "..", "..", ".."));

    public static ProcessStartInfo Of(ServerKind kind, ServerOptions options, int port, string folder) => kind switch
    {
        ServerKind.Ours => Ours(port),
        ServerKind.OursDurable => Ours(port, DataArguments(folder)),
        ServerKind.OursAot => Quiet(AotBinary(options), OursArguments(port)),
        ServerKind.OursDurableAot => Quiet(AotBinary(options), [.. OursArguments(port), .. DataArguments(folder)]),
        ServerKind.Bare => Bare(options.Plan, port),
        ServerKind.BareDurable => Bare(options.Plan, port, folder),
        ServerKind.BareDurableApart => Bare(options.Plan, port, folder, nameof(BareSyncs.Apart)),
        ServerKind.BareDurableWithSegments => Bare(options.Plan, port, folder, nameof(BareSyncs.WithSegments)),
        ServerKind.BareCluster => Bare(options.Plan, port, folder, nameof(BareSyncs.Replicated)),
        _ => Quiet("java", ZooKeeperArguments(options, port, folder)),
    };

    /// <summary>Our server.</summary>
    public static ProcessStartInfo Ours(int port, params IEnumerable<string> more) =>
        Quiet(Sample("Server"), [.. OursArguments(port), .. more]);

    /// <summary>The directory of our durable server inside its folder.</summary>
    public static string DataDirectory(string folder) => Path.Combine(folder, "replica");

    /// <summary>This program.</summary>
    public static ProcessStartInfo Self(params IEnumerable<string> arguments) =>
        Quiet(Path.Combine(Built.FullName, "Coordination.Load"), arguments);

    /// <summary>The program of a sample, which is built in the same configuration as this one.</summary>
    public static string Sample(string name)
    {
        string configuration = Built.Parent?.Name ?? "";
        return Path.Combine(Root, "samples", name, "bin", configuration, Built.Name, name);
    }

    public static ProcessStartInfo Quiet(string program, IEnumerable<string> arguments) => new(program, arguments)
    {
        RedirectStandardInput = true,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };

    // The raw generator sends requests on one thread, and another core is left for the server. For sessions it uses
    // every core itself, and events are mostly the server's work.
    private static ProcessStartInfo Bare(LoadPlan plan, int port, params IEnumerable<string> durable)
    {
        bool isPerCore = plan.Operation is LoadOperation.Sessions or LoadOperation.Events;
        int threads = isPerCore ? Environment.ProcessorCount : 1;
        return Self(["bare", Text(port), Text(threads), Text(plan.DataLength), .. durable]);
    }

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    private static string AotBinary(ServerOptions options)
    {
        string binary = options.AotServer ?? Path.Combine(Root, "artifacts", "server-aot", "Server");
        return File.Exists(binary)
            ? binary
            : throw new UsageException($"{binary} is not there; make it: {PublishCommand}");
    }

    private static string[] DataArguments(string folder) => ["--data", DataDirectory(folder)];

    private static IEnumerable<string> OursArguments(int port) =>
    [
        "--client-port", Text(port),
        "--max-connections", "0",
        "--max-connections-per-address", "0",
    ];

    // All other settings are ZooKeeper's defaults, such as an fsync before every answer to a write.
    private static IEnumerable<string> ZooKeeperArguments(ServerOptions options, int port, string folder)
    {
        ZooKeeperInstallation.Require();
        string configuration = Path.Combine(folder, "zoo.cfg");
        File.WriteAllLines(configuration,
        [
            $"dataDir={folder}",
            $"clientPort={port}",
            $"clientPortAddress={IPAddress.Loopback}",
            "tickTime=2000",
            "maxClientCnxns=0",
            "admin.enableServer=false",
        ]);
        return
        [
            .. options.JavaArguments,
            "-cp", ZooKeeperInstallation.ClassPath, "org.apache.zookeeper.server.ZooKeeperServerMain", configuration,
        ];
    }
}
