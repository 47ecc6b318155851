using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>Keeps the first message of another replica, and counts new and lost connections.</summary>
internal sealed class RecordingReceiver : IPeerReceiver
{
    private readonly TaskCompletionSource<PeerMessage> _first = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _messages = new(0);
    private readonly SemaphoreSlim _losses = new(0);
    private readonly SemaphoreSlim _connections = new(0);

    public Task<PeerMessage> First => _first.Task.WaitAsync(TestContext.Current.CancellationToken);

    /// <summary>The sender of the latest message.</summary>
    public ReplicaIdentity Sender { get; private set; }

    /// <summary>The replica that belongs to another cluster; 0 for none.</summary>
    public int OtherCluster { get; private set; }

    public Task NextMessageAsync() => _messages.WaitAsync(TestContext.Current.CancellationToken);

    public Task NextLossAsync() => _losses.WaitAsync(TestContext.Current.CancellationToken);

    public Task NextConnectionAsync() => _connections.WaitAsync(TestContext.Current.CancellationToken);

    public void OnMessage(ReplicaIdentity from, PeerMessage message)
    {
        Sender = from;
        _first.TrySetResult(message);
        _messages.Release();
    }

    public void OnUnreachable(byte peer) => _losses.Release();

    public void OnConnected(byte peer) => _connections.Release();

    public void OnOtherCluster(byte peer) => OtherCluster = peer;
}
