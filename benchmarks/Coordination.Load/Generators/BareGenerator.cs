using System.Buffers.Binary;
using System.Diagnostics;
using Coordination.Load.Measuring;
using Coordination.Load.Raw;
using Coordination.Load.Servers;
using Coordination.Requests;

namespace Coordination.Load.Generators;

/// <summary>Makes the gets of <see cref="OursGenerator"/> with a <see cref="BareClient"/>.</summary>
internal static class BareGenerator
{
    public static async Task<LoadResult> RunAsync(LoadServer server, LoadPlan plan)
    {
        if (plan.Operation != LoadOperation.Get || plan.Rate > 0)
            throw new UsageException("The bare client makes only gets, and none at a rate.");

        byte[][] gets = [.. Enumerable.Range(0, plan.Znodes).Select(i => GetFrame(plan.Znode(i)))];
        BareClient[] clients = [.. Enumerable.Range(0, plan.Connections).Select(_ => new BareClient(server.EndPoint))];
        await Task.WhenAll(clients.Select(client => client.Opened));
        LoadResult result = await Callers.RunAsync(
            server, plan, (connection, callers) => CallAsync(clients[connection], callers, gets, plan.DataLength));
        foreach (BareClient client in clients)
        {
            client.End();
            await client.Reading;
            client.Dispose();
        }

        return result;
    }

    private static async Task CallAsync(BareClient client, Callers callers, byte[][] gets, int dataLength)
    {
        var caller = new BareClient.Caller();
        var random = new Random();
        for (long sentAt = Stopwatch.GetTimestamp(); !callers.IsOverAt(sentAt); sentAt = callers.Record(sentAt))
        {
            if (await client.AskAsync(caller, gets[random.Next(gets.Length)]) <= dataLength)
            {
                callers.Fail("a get has no data");
                return;
            }
        }
    }

    // All requests have the same xid, as ZooKeeper's protocol only repeats it in the answer.
    private static byte[] GetFrame(ZPath znode)
    {
        byte[] frame = RawConnection.Frame(new GetDataRequest(znode));
        BinaryPrimitives.WriteInt32BigEndian(frame.AsSpan(sizeof(int)), 1);
        return frame;
    }
}
