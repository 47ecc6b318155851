using Coordination.Tests.Ensemble;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class FindAddressTests
{
    private readonly FakeTimeProvider _time = new();
    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);

    [Fact]
    public async Task A_function_that_hangs_delays_neither_the_known_address_nor_the_end()
    {
        var answer = new TaskCompletionSource<string?>();
        var (log, lost, heard) = (new RecordingLogger(), new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers second = Start(2, heard, NullLogger.Instance, find: null);

        await using (TcpPeers first = Start(1, lost, log, _ => answer.Task.GetAwaiter().GetResult()))
        {
            while (!heard.First.IsCompleted) // A slow machine may exceed the patience in the handshake too.
            {
                first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
                await Task.WhenAny(heard.First, lost.NextLossAsync());
                _time.Advance(TimeSpan.FromSeconds(1));
            }
        }

        answer.SetResult(null);
        Assert.Contains(log.Lines, line => line.Text.Contains("has not returned", StringComparison.Ordinal));
    }

    private TcpPeers Start(byte id, RecordingReceiver receiver, ILogger log, Func<byte, string?>? find)
    {
        var options = new RaftReplicaOptions
        {
            Replica = id,
            Peers = _members,
            FindAddress = find,
            TimeProvider = _time,
        };
        var peers = new TcpPeers(options, log) { Patience = TimeSpan.FromMilliseconds(500) };
        var identity = new ReplicaIdentity(id, new Guid(id, 0, 0, new byte[8]), default);
        peers.Start(receiver, () => identity);
        return peers;
    }
}
