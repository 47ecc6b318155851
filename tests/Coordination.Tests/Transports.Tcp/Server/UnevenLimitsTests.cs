using Coordination.Tests.Ensemble;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>Released programs may set each limit without regard to the others.</summary>
public sealed class UnevenLimitsTests
{
    private static CancellationToken Cancelled => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_znode_may_be_larger_than_a_transaction()
    {
        await using TcpWorld world = TcpWorld.Start(configureEnsemble: o =>
            (o.Limits.DataBytes, o.Limits.FrameBytes, o.Limits.PathBytes) = (3_000_000, 2_000, 1 << 20));
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(world.Transport(o => o.MaxRequestBytes = 4_000_000));

        await client.CreateAsync("/a", new byte[3_000_000], cancellationToken: Cancelled);

        Assert.Equal(3_000_000, (await client.GetAsync("/a", cancellationToken: Cancelled)).Data.Length);
    }

    [Fact]
    public async Task Limits_that_may_hinder_a_client_give_a_warning_each()
    {
        using var log = new RecordingLogger();

        await using TcpWorld world = TcpWorld.Start(
            o => (o.LoggerFactory, o.MaxFrameBytes, o.MaxAnswerBytes) = (log, 2_000_000, 2_999_999),
            o => (o.LoggerFactory, o.Limits.DataBytes, o.Limits.Undelivered, o.Limits.Outstanding) =
                (log, 3_000_000, 1_000, 1_001));

        Assert.Equal(
            [
                "Undelivered is 1000, but Outstanding is 1001",
                "MaxFrameBytes is 2000000 bytes, but the ensemble's DataBytes is 3000000",
                "MaxAnswerBytes is 2999999 bytes, but the ensemble's DataBytes is 3000000",
            ],
            log.Lines.Where(line => line.Level == LogLevel.Warning).Select(line => line.Text.Split('.')[0]));
    }
}
