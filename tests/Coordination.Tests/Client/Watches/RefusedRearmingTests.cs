using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Watches;

public sealed class RefusedRearmingTests
{
    [Fact]
    public void To_have_eight_times_as_many_watches_refused_costs_about_eight_times_as_much()
    {
        long few = AllocatedByRefusals(1_000);

        Assert.InRange(AllocatedByRefusals(8_000), few, 16 * few);
    }

    // They are asked for again in halves, until each is refused by itself.
    private static long AllocatedByRefusals(int watches)
    {
        ScriptedClient scripted = ScriptedClient.Connected(options => options.MaxOutstandingRequests = 100_000);
        for (int i = 0; i < watches; i++)
            WatchStreamTests.Watch(scripted, $"/{i}", new WatchOptions { Recursive = true });
        foreach (SentRequest asked in scripted.Server.SentOf<AddWatchRequest>().ToArray())
            scripted.Server.Answer(asked.Xid, 17, EmptyResponse.Instance);
        ScriptedConnection second = scripted.Reconnect();
        scripted.Accept();

        return Allocations.Once(() =>
        {
            for (int i = 0; i < second.Sent.Count; i++)
            {
                if (second.Sent[i] is { Body: SetWatchesRequest } asked)
                    second.Answer(asked.Xid, 17, null, ErrorCode.BadArguments);
            }
        });
    }
}
