using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Messages wait for a link that cannot send.</summary>
public sealed class FullLinkTests
{
    // Each has 1 MiB and a header, and 64 MiB may wait.
    private const int Fitting = 63;

    private readonly RaftPeer[] _members = LoopbackMembers.Make(2);
    private readonly PeerMessage _part = new PeerMessage.SnapshotPart(1, new(1, 1), 0, 1 << 30, new byte[1 << 20]);

    [Fact]
    public async Task One_beyond_the_limit_is_reported_as_lost_and_the_room_comes_back()
    {
        var address = new TaskCompletionSource<string?>();
        var (lost, heard) = (new RecordingReceiver(), new RecordingReceiver());
        await using TcpPeers second = Start(2, heard, find: null);
        await using TcpPeers first = Start(1, lost, _ => address.Task.GetAwaiter().GetResult());
        Task loss = lost.NextLossAsync();
        for (int i = 0; i < Fitting; i++)
            first.Send(2, _part);
        Assert.False(loss.IsCompleted);

        first.Send(2, _part);
        await loss;
        for (int i = 0; i < Fitting; i++)
            first.Send(2, _part); // If lost ones counted, these would keep the link full.
        address.SetResult(null);
        for (int i = 0; i < Fitting; i++)
            await heard.NextMessageAsync();
        first.Send(2, new PeerMessage.Ping(1, 0, 1, true));
        await heard.NextMessageAsync(); // The link has finished the parts.

        first.Send(2, _part);
        await heard.NextMessageAsync();
    }

    private TcpPeers Start(byte id, RecordingReceiver receiver, Func<byte, string?>? find)
    {
        var options = new RaftReplicaOptions { Replica = id, Peers = _members, FindAddress = find };
        var peers = new TcpPeers(options, NullLogger.Instance) { Patience = TimeSpan.FromMinutes(1) };
        var identity = new ReplicaIdentity(id, new Guid(id, 0, 0, new byte[8]), default);
        peers.Start(receiver, () => identity);
        return peers;
    }
}
