using System.Globalization;
using Coordination.Load;
using Coordination.Load.Commands;
using Coordination.Load.Relays;
using Coordination.Load.Servers;

const string Usage = """
    run      one load:   --operation get|synced-get|set|exists|create|mix|sessions|events --client raw|ours|bare|java
                         --server ours|ours-durable|ours-cluster|ours-aot|ours-durable-aot|bare|bare-durable
                                  |bare-cluster|zk|zk-memory|zk-cluster|etcd-cluster|ADDRESS:PORT[,…]
                         --connections N --depth N --size BYTES --znodes N --read-percent N --rate N --burst N
                         --warm-up SECONDS --seconds SECONDS --rounds N
    compare  ratios:     --only NAME[,…] --rounds N --seconds SECONDS --warm-up SECONDS --first-warm-up SECONDS
    churn    sessions:   --minutes N --rate N --every SECONDS --connections N --server …
    cache    a subtree:  --znodes N --rate N --seconds SECONDS --rounds N --server …
    growth   costs:      --seconds SECONDS --columns N
    herd     many alike: --only NAME[,…] --clients N --seconds SECONDS --server ours-cluster|zk-cluster
    smoke    each load on a server of ours: --seconds SECONDS
    where ZooKeeper is:  --zk-data DIR --zk-memory-data DIR --zk-java "-Xmx1g …"
    ours as native code: --aot-server FILE
    three of ours:       --tick-ms N, their heartbeat
    container engine:    --engine unix:///PATH|tcp://HOST:PORT
    """;

if (args is [])
{
    Console.Error.WriteLine(Usage);
    return 2;
}

if (args is ["bare", var port, var threads, var dataLength, .. var durable])
{
    // Started by this program itself.
    BareSyncs syncs = durable is [_, var way] ? Enum.Parse<BareSyncs>(way) : BareSyncs.InTurn;
    BareServer.Run(Number(port), Number(threads), Number(dataLength), durable.FirstOrDefault(), syncs);
    return 0;
}

if (args is ["relay", var kind, var serverPort])
{
    // Started by this program itself, too.
    await RelayProgram.RunAsync(Enum.Parse<RelayKind>(kind), Number(serverPort));
    return 0;
}

try
{
    var flags = new Flags(args.AsSpan(1));
    return args[0] switch
    {
        "run" => await RunCommand.RunAsync(flags),
        "compare" => await CompareCommand.RunAsync(flags),
        "churn" => await ChurnCommand.RunAsync(flags),
        "cache" => await CacheCommand.RunAsync(flags),
        "growth" => await GrowthCommand.RunAsync(flags),
        "herd" => await HerdCommand.RunAsync(flags),
        "smoke" => await SmokeCommand.RunAsync(flags),
        _ => throw new UsageException($"{args[0]} is no command.{Environment.NewLine}{Usage}"),
    };
}
catch (UsageException error)
{
    Console.Error.WriteLine(error.Message);
    return 2;
}

static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
