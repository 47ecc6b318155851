using System.Net;
using System.Net.Sockets;
using Coordination.Load.Disks;

namespace Coordination.Load.Servers;

/// <summary>
/// The least replication of a <see cref="BareServer"/>. Each of two threads receives bytes over TCP, syncs them to a
/// log of its own, and answers with the byte count. They have no clients, and are told nothing about commits.
/// </summary>
internal sealed class BareFollowers(string folder)
{
    private const int MostBytesPerSync = 1 << 20;

    private readonly Socket[] _sockets = [Start(folder), Start(folder)];
    private readonly long[] _unsynced = new long[2];
    private readonly List<Socket> _ready = [];

    /// <summary>Sends a batch to both followers.</summary>
    public void Send(ReadOnlySpan<byte> batch)
    {
        for (int i = 0; i < _sockets.Length; i++)
            _unsynced[i] += _sockets[i].Send(batch);
    }

    /// <summary>Waits until one follower has synced all batches.</summary>
    public void WaitForOne()
    {
        while (!_unsynced.Contains(0))
        {
            _ready.Clear();
            _ready.AddRange(_sockets);
            Socket.Select(_ready, checkWrite: null, checkError: null, Timeout.InfiniteTimeSpan);
            foreach (Socket socket in _ready)
                TakeAnswers(socket);
        }
    }

    private void TakeAnswers(Socket socket)
    {
        Span<byte> answer = stackalloc byte[sizeof(int)];
        do
        {
            if (socket.Receive(answer) != answer.Length)
                throw new IOException("A follower has sent only a part of its answer.");
            _unsynced[_sockets.IndexOf(socket)] -= BitConverter.ToInt32(answer);
        }
        while (socket.Available >= answer.Length);
    }

    private static Socket Start(string folder)
    {
        using var listener = new TcpListener(IPAddress.Loopback, port: 0);
        listener.Start();
        var toFollower = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        toFollower.Connect(listener.LocalEndpoint);
        Socket toLeader = listener.AcceptSocket();
        toLeader.NoDelay = true;
        var log = new BareLog(folder);
        new Thread(() => Follow(toLeader, log)) { IsBackground = true }.Start();
        return toFollower;
    }

    private static void Follow(Socket leader, BareLog log)
    {
        byte[] received = new byte[MostBytesPerSync];
        while (leader.Receive(received) is > 0 and int count)
        {
            log.Commit(received.AsSpan(0, count));
            leader.Send(BitConverter.GetBytes(count));
        }
    }
}
