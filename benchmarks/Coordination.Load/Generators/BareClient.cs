using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using System.Threading.Tasks.Sources;
using Coordination.Load.Raw;

namespace Coordination.Load.Generators;

/// <summary>
/// The least asynchronous client, made of .NET's sockets and thread pool. It sends frames that were made in advance,
/// and only counts the answers. It keeps no session alive, decodes nothing and allocates nothing. Like our client, it
/// sends many requests at once, and continues each caller in an item of the pool, so that a slow one holds up no other.
/// </summary>
internal sealed class BareClient : IThreadPoolWorkItem, IDisposable
{
    private const int PrefixBytes = sizeof(int);

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private readonly Lock _gate = new();
    private readonly Queue<Caller> _waiting = new();
    private readonly ArrayBufferWriter<byte> _sending = new();

    public BareClient(IPEndPoint server)
    {
        _socket.NoDelay = true;
        _socket.Connect(server);
        var first = new Caller();
        Opened = AskAsync(first, RawConnection.Greeting()).AsTask();
        Reading = ReadAsync();
    }

    /// <summary>Completes when the session is open.</summary>
    public Task Opened { get; }

    /// <summary>Completes when the connection has ended.</summary>
    public Task Reading { get; }

    /// <summary>Sends a request, and returns the length of its answer; 0 if the connection has ended.</summary>
    public ValueTask<int> AskAsync(Caller caller, ReadOnlySpan<byte> request)
    {
        ValueTask<int> answer = caller.Begin();
        lock (_gate)
        {
            if (_sending.WrittenCount == 0)
                ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
            _sending.Write(request);
            _waiting.Enqueue(caller);
        }

        return answer;
    }

    /// <summary>Asks the server to end the connection.</summary>
    public void End() => _socket.Shutdown(SocketShutdown.Send);

    public void Dispose() => _socket.Dispose();

    void IThreadPoolWorkItem.Execute()
    {
        lock (_gate)
        {
            _socket.Send(_sending.WrittenSpan);
            _sending.ResetWrittenCount();
        }
    }

    private async Task ReadAsync()
    {
        byte[] received = new byte[1 << 20];
        int length = 0;
        while (await _socket.ReceiveAsync(received.AsMemory(length)) is > 0 and var count)
        {
            ReadOnlySpan<byte> rest = Take(received.AsSpan(0, length + count));
            rest.CopyTo(received);
            length = rest.Length;
        }

        lock (_gate)
        {
            while (_waiting.TryDequeue(out Caller? caller))
                caller.Answer(0);
        }
    }

    private ReadOnlySpan<byte> Take(ReadOnlySpan<byte> bytes)
    {
        lock (_gate)
        {
            while (bytes.Length >= PrefixBytes
                && BinaryPrimitives.ReadInt32BigEndian(bytes) is var length && length <= bytes.Length - PrefixBytes)
            {
                _waiting.Dequeue().Answer(length);
                bytes = bytes[(PrefixBytes + length)..];
            }
        }

        return bytes;
    }

    /// <summary>Waits for one answer at a time.</summary>
    internal sealed class Caller : IValueTaskSource<int>, IThreadPoolWorkItem
    {
        private ManualResetValueTaskSourceCore<int> _source;
        private int _length;

        public ValueTask<int> Begin()
        {
            _source.Reset();
            return new ValueTask<int>(this, _source.Version);
        }

        public void Answer(int length)
        {
            _length = length;
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
        }

        public void Execute() => _source.SetResult(_length);

        public int GetResult(short token) => _source.GetResult(token);

        public ValueTaskSourceStatus GetStatus(short token) => _source.GetStatus(token);

        public void OnCompleted(
            Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
            _source.OnCompleted(continuation, state, token, flags);
    }
}
