using System.Net;
using Coordination.Load.Measuring;
using Coordination.Load.Servers;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Load.Generators;

/// <summary>Runs a plan on a server, and measures it.</summary>
internal static class Generator
{
    private static readonly TimeSpan LongestBrief = TimeSpan.FromSeconds(10);

    public static async Task<LoadResult> RunAsync(GeneratorKind kind, LoadServer server, LoadPlan plan)
    {
        if (server.HasZnodes && plan.Operation != LoadOperation.Sessions)
            await PrepareAsync(server, plan);
        return kind switch
        {
            GeneratorKind.Raw => await RawGenerator.RunAsync(server, plan),
            GeneratorKind.Ours => await OursGenerator.RunAsync(server, plan),
            GeneratorKind.Bare => await BareGenerator.RunAsync(server, plan),
            _ => await JavaGenerator.RunAsync(server, plan),
        };
    }

    /// <summary>Repeats a brief load for twice as long while a busy machine gives it no time at all.</summary>
    public static async Task<LoadResult> RunUntilAnsweredAsync(GeneratorKind kind, LoadServer server, LoadPlan plan)
    {
        LoadResult result = await RunAsync(kind, server, plan);
        return result is { Operations: 0, Tally.Errors: 0 } && plan.Measured < LongestBrief
            ? await RunUntilAnsweredAsync(kind, server, plan.Anew() with { Measured = 2 * plan.Measured })
            : result;
    }

    public static TcpTransport TransportTo(IPEndPoint server) =>
        new(ConnectionString.Parse(server.ToString()));

    /// <summary>Creates the znodes of a plan, and waits until all members of a cluster have them.</summary>
    private static async Task PrepareAsync(LoadServer server, LoadPlan plan)
    {
        await PrepareAsync(server.EndPoint, plan);
        foreach (IPEndPoint other in server.EndPoints.Skip(1))
        {
            await using CoordinationClient client = await CoordinationClient.ConnectAsync(TransportTo(other));
            await client.SyncAsync(plan.Root);
        }
    }

    /// <summary>Creates the znodes that are read and written, and the parents of new ones.</summary>
    public static async Task PrepareAsync(IPEndPoint server, LoadPlan plan)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(TransportTo(server));
        await client.EnsurePathAsync(plan.Root);
        byte[] data = new byte[plan.DataLength];
        IEnumerable<Task> made = plan.Operation == LoadOperation.Create
            ? Enumerable.Range(0, plan.Connections).Select(i => client.EnsurePathAsync(plan.Parent(i)).AsTask())
            : Enumerable.Range(0, plan.Znodes).Select(i => client.SetOrCreateAsync(plan.Znode(i), data).AsTask());
        await Task.WhenAll(made);
    }
}
