using System.Diagnostics;
using Coordination.Load.Measuring;
using Coordination.Load.Servers;

namespace Coordination.Load.Generators;

/// <summary>
/// Uses our client as an application does: one client per connection, each with a number of callers that wait for one
/// answer at a time.
/// </summary>
internal sealed class OursGenerator(LoadPlan plan)
{
    private static readonly ReadOptions Synced = new() { Consistency = ReadConsistency.Linearizable };

    private readonly byte[] _data = new byte[plan.DataLength];
    private readonly ZPath[] _znodes = [.. Enumerable.Range(0, plan.Znodes).Select(plan.Znode)];
    private long _created;

    public static async Task<LoadResult> RunAsync(LoadServer server, LoadPlan plan)
    {
        if (plan.Operation is LoadOperation.Sessions or LoadOperation.Events || plan.Rate > 0)
            throw new UsageException($"Only the raw client makes {plan.Operation}, or a load at a rate.");

        var generator = new OursGenerator(plan);
        var clients = new List<CoordinationClient>();

        // The session is as long as the raw client's, so a stall of the server is no failure.
        var options = new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(40) };
        try
        {
            for (int i = 0; i < plan.Connections; i++)
                clients.Add(await CoordinationClient.ConnectAsync(Generator.TransportTo(server.EndPoint), options));
            return await Callers.RunAsync(
                server, plan, (index, callers) => generator.CallAsync(clients[index], plan.Parent(index), callers));
        }
        finally
        {
            await Task.WhenAll(clients.Select(client => client.DisposeAsync().AsTask()));
        }
    }

    // The calls are awaited right here. A method for each would allocate, and that would count as the client's cost.
    private async Task CallAsync(CoordinationClient client, ZPath parent, Callers callers)
    {
        var random = new Random();
        for (long sentAt = Stopwatch.GetTimestamp(); !callers.IsOverAt(sentAt);)
        {
            ZPath znode = _znodes[random.Next(_znodes.Length)];
            try
            {
                if (plan.Operation == LoadOperation.Create)
                    await client.CreateAsync(parent / $"{Interlocked.Increment(ref _created):D18}", _data);
                else if (plan.Operation == LoadOperation.Exists)
                    await client.ExistsAsync(znode);
                else if (IsSet(random))
                    await client.SetAsync(znode, _data);
                else
                    await client.GetAsync(znode, plan.Operation == LoadOperation.SyncedGet ? Synced : null);
                sentAt = callers.Record(sentAt);
            }
            catch (CoordinationException error)
            {
                callers.Fail(error.Message);
                sentAt = Stopwatch.GetTimestamp();
            }
        }
    }

    private bool IsSet(Random random) => plan.Operation == LoadOperation.Set
        || (plan.Operation == LoadOperation.Mix && random.Next(100) >= plan.ReadPercent);
}
