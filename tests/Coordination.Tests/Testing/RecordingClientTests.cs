using Coordination.Testing;
using Coordination.Transports.InMemory;

namespace Coordination.Tests.Testing;

public sealed class RecordingClientTests
{
    [Theory]
    [InlineData(true, false, true)]
    [InlineData(true, true, false)]
    [InlineData(false, false, false)]
    public async Task Only_a_plain_read_from_a_replica_may_be_stale(bool hasReplicas, bool isLinearizable, bool passes)
    {
        // The second ensemble stands for a replica that has not applied the write yet.
        await using InMemoryEnsemble ahead = InMemoryEnsemble.Start(), behind = InMemoryEnsemble.Start();
        var history = new History(TimeProvider.System) { HasReplicas = hasReplicas };
        await using var a = new RecordingClient(await CoordinationClient.ConnectAsync(ahead.Transport), history, "a");
        await using var b = new RecordingClient(await CoordinationClient.ConnectAsync(behind.Transport), history, "b");

        await a.CreateAsync("/x");
        await b.ExistsAsync("/x", isLinearizable ? new() { Consistency = ReadConsistency.Linearizable } : null);

        Exception? failure = Record.Exception(() => new HistoryChecks(history).Linearizable(Models.Register));
        Assert.Equal(passes ? null : typeof(CheckFailedException), failure?.GetType());
    }
}
