using System.Buffers.Binary;
using Coordination.Load.Raw;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Load.Servers;

/// <summary>
/// The least server that speaks ZooKeeper's protocol. Each thread accepts connections, and answers all requests of a
/// receive with one send. The answers are made in advance. The server stores nothing and checks nothing. So its
/// throughput is the limit that the sockets of this machine set for any server. With a folder, it answers writes when
/// they are durable: see <see cref="BareCommits"/>.
/// </summary>
internal sealed class BareServer
{
    private const int MaxFrameBytes = 1024 * 1024; // As ZooKeeper's default.
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private readonly Epoll _epoll = new();
    private readonly RawSocket _listener;
    private readonly BareAnswers _answers;
    private readonly Dictionary<int, Client> _clients = [];
    private readonly List<Client> _watchers = [];

    // Behind an incomplete request there is always room for more of it.
    private readonly byte[] _received = new byte[FrameScanner.PrefixBytes + MaxFrameBytes];
    private readonly JuteWriter _sending = new();
    private readonly BareCommits? _commits;
    private BareServer[] _all = [];

    // Other threads read the first and add to the second.
    private volatile bool _isWatched;
    private int _changes;

    private BareServer(int port, BareAnswers answers, string? folder, BareSyncs syncs)
    {
        _commits = folder is null ? null : new BareCommits(folder, syncs, _epoll.Wake);
        _answers = answers;
        _listener = RawSocket.Listen(port);
        _epoll.Watch(_listener, _listener.Descriptor);
    }

    /// <summary>Serves until the process ends.</summary>
    /// <param name="port">The port on the loopback address.</param>
    /// <param name="threads">The number of threads. The kernel distributes the connections over them.</param>
    /// <param name="dataLength">The length of the data that every get returns, in bytes.</param>
    /// <param name="folder">The folder for the log; null for none.</param>
    /// <param name="syncs">How the log is written.</param>
    public static void Run(int port, int threads, int dataLength, string? folder, BareSyncs syncs)
    {
        var answers = new BareAnswers(dataLength);
        BareServer[] all =
            [.. Enumerable.Range(0, threads).Select(_ => new BareServer(port, answers, folder, syncs))];
        foreach (BareServer one in all)
            one._all = all;
        Thread[] running = [.. all.Select(one => new Thread(one.Serve))];
        Array.ForEach(running, thread => thread.Start());
        Array.ForEach(running, thread => thread.Join());
    }

    private void Serve()
    {
        while (true)
        {
            int ready = _epoll.Wait(Patience);
            for (int i = 0; i < ready; i++)
            {
                int key = _epoll.Ready(i).Key;
                if (key == _listener.Descriptor)
                    LetIn();
                else if (key == Epoll.Woken)
                    TellWatchers();
                else if (_clients.TryGetValue(key, out Client? client)) // An earlier event may have ended it.
                    Receive(client);
            }

            _commits?.Commit();
        }
    }

    private void LetIn()
    {
        while (_listener.Accept() is { } socket)
        {
            _clients[socket.Descriptor] = new Client(socket);
            _epoll.Watch(socket, socket.Descriptor);
        }
    }

    private void Receive(Client client)
    {
        int begun = client.Begun.Length;
        client.Begun.CopyTo(_received, 0);
        int count = client.Socket.Receive(_received.AsSpan(begun));
        if (count < 0 || !TryAnswer(client, _received.AsSpan(0, begun + count)))
            End(client);
    }

    /// <summary>Answers all complete requests. Returns false if the connection is over.</summary>
    private bool TryAnswer(Client client, ReadOnlySpan<byte> received)
    {
        if (_commits is not null && received.StartsWith("mntr"u8))
        {
            client.Socket.SendAll(_commits.Figures);
            return false;
        }

        _sending.Clear();
        bool isOpen = true;
        int writes = 0;
        int changes = 0;
        ReadOnlySpan<byte> all = received;
        FrameStatus status;
        while ((status = FrameScanner.Scan(received, MaxFrameBytes, out int length)) == FrameStatus.Complete)
        {
            ReadOnlySpan<byte> request = received.Slice(FrameScanner.PrefixBytes, length);
            received = received[(FrameScanner.PrefixBytes + length)..];
            var operation = (OpCode)BinaryPrimitives.ReadInt32BigEndian(request[sizeof(int)..]);
            _answers.Write(_sending, operation, request);
            writes += operation is OpCode.SetData or OpCode.Create ? 1 : 0;
            switch (operation)
            {
                case OpCode.SetData:
                    changes++;
                    break;
                case OpCode.AddWatch:
                    _watchers.Add(client);
                    _isWatched = true;
                    break;
                case OpCode.CloseSession:
                    isOpen = false;
                    break;
            }
        }

        client.Begun = received.ToArray(); // This allocates nothing if there is no rest.
        if (changes > 0)
            Announce(changes);
        if (writes > 0 && _commits is not null)
            _commits.Add(client.Socket, all[..^received.Length], writes, _sending.WrittenSpan);
        else
            isOpen &= client.Socket.SendAll(_sending.WrittenSpan);
        return isOpen && status != FrameStatus.Malformed;
    }

    // A thread without watchers is not woken, as that costs more than an answer.
    private void Announce(int changes)
    {
        foreach (BareServer one in _all)
        {
            if (!one._isWatched)
                continue;
            Interlocked.Add(ref one._changes, changes);
            one._epoll.Wake();
        }
    }

    private void TellWatchers()
    {
        _sending.Clear();
        for (int left = Interlocked.Exchange(ref _changes, 0); left > 0; left--)
            _sending.WriteRaw(BareAnswers.Event);
        for (int i = _watchers.Count - 1; i >= 0; i--) // Backwards, as those that have gone are removed.
        {
            if (!_watchers[i].Socket.SendAll(_sending.WrittenSpan))
                End(_watchers[i]);
        }
    }

    private void End(Client client)
    {
        _clients.Remove(client.Socket.Descriptor);
        _watchers.Remove(client);
        _isWatched = _watchers.Count > 0;
        client.Socket.Dispose();
    }

    private sealed class Client(RawSocket socket)
    {
        public RawSocket Socket { get; } = socket;

        /// <summary>The first bytes of a request that has not arrived completely.</summary>
        public byte[] Begun { get; set; } = [];
    }
}
