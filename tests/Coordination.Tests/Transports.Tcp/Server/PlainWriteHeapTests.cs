using System.Net;
using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Tests.Ensemble;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Microsoft.Extensions.Logging;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>The heap is full while a write takes the short way to a log that orders later.</summary>
public sealed class PlainWriteHeapTests
{
    // Then the ensemble closes the connection inside its gate, before the log can hand the write back.
    [Theory, InlineData("/"), InlineData("/ä")]
    public async Task The_error_does_not_leave_the_ensemble(string path)
    {
        var (log, logger) = (new FailingLog(), new RecordingLogger());
        await using var ensemble = new CoordinationEnsemble(new ZnodeTree(), log, new EnsembleOptions());
        await using CoordinationServer server = CoordinationServer.Start(ensemble, new CoordinationServerOptions
        {
            EndPoint = new IPEndPoint(IPAddress.Loopback, 0),
            LoggerFactory = logger,
        });
        await using RawClient client = await log.Held.CommitUntilAsync(ensemble, RawClient.OpenAsync(server.EndPoint));

        await client.RequestAsync(1, new SetDataRequest(path, new byte[1], -1));

        Assert.Null(await client.ReadFrameAsync());
        await server.DisposeAsync();
        Assert.DoesNotContain(logger.Lines, line => line.Level == LogLevel.Error);
    }

    private sealed class FailingLog : IForgetfulLog
    {
        public HeldLog Held { get; } = new();

        public CommandClock Clock { get; } = new(TimeProvider.System);

        public bool OrdersAtOnce => false;

        public bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs) =>
            command.Body.OpCode == OpCode.SetData
                ? throw new InsufficientMemoryException()
                : Held.TryOrder(command, origin, out zxid, out timeMs);

        public bool TrySync(object origin) => false;
    }
}
