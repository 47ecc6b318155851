using Coordination.Transports.Raft.Internal;

namespace Coordination.Transports.Raft.Peers;

/// <summary>
/// Reads the messages of a peer. One call receives everything that has arrived, into a buffer that is used again. A
/// message that refers to its bytes, such as one with entries of the log, is copied out of the buffer before it is
/// decoded. Only the reading thread may use this class.
/// </summary>
/// <param name="stream">The stream from the peer, after the handshake.</param>
/// <param name="slow">Measures the messages that are longer than the buffer; null for nothing.</param>
internal sealed class PeerReader(Stream stream, SlowMessages? slow = null)
{
    // Large enough for a usual message and the beginning of the next one. Small enough for the processor's cache.
    private const int BufferBytes = 128 << 10;

    // A link that breaks again and again has many readers, and the log keeps a few entries of each.
    private readonly KeptBytes _kept = new(KeptBytes.ForLong, KeptBytes.MostForLong) { FirstBytes = 1 << 10 };
    private readonly byte[] _buffer = GC.AllocateUninitializedArray<byte>(BufferBytes);
    private int _start;
    private int _end;

    /// <summary>Whether the next message has been received whole, so that <see cref="Read"/> does not wait.</summary>
    /// <exception cref="IOException">The message is damaged.</exception>
    public bool HasMessage => _end - _start >= PeerFrame.HeaderBytes
        && _end - _start - PeerFrame.HeaderBytes >= PeerFrame.ReadLength(_buffer.AsSpan(_start));

    /// <summary>Waits for the next message.</summary>
    /// <exception cref="EndOfStreamException">The other side has closed the connection.</exception>
    /// <exception cref="IOException">The message is damaged, or has a later version.</exception>
    public PeerMessage Read()
    {
        Receive(PeerFrame.HeaderBytes);
        int length = PeerFrame.ReadLength(_buffer.AsSpan(_start, PeerFrame.HeaderBytes));
        if (length > BufferBytes - PeerFrame.HeaderBytes)
            return ReadLong(length);

        Receive(PeerFrame.HeaderBytes + length);
        Span<byte> header = _buffer.AsSpan(_start, PeerFrame.HeaderBytes);
        Memory<byte> message = _buffer.AsMemory(_start + PeerFrame.HeaderBytes, length);
        _start += PeerFrame.HeaderBytes + length;
        if (PeerCodec.HasViews(message.Span))
        {
            Memory<byte> kept = _kept.Take(length);
            message.CopyTo(kept);
            message = kept;
        }

        return PeerFrame.Read(header, message);
    }

    /// <summary>Reads a message that is longer than the buffer, into an array of its own.</summary>
    private PeerMessage ReadLong(int length)
    {
        Span<byte> header = stackalloc byte[PeerFrame.HeaderBytes];
        _buffer.AsSpan(_start, header.Length).CopyTo(header);
        Span<byte> beginning = _buffer.AsSpan(_start + header.Length, _end - _start - header.Length);
        byte[] message = GC.AllocateUninitializedArray<byte>(length);
        beginning.CopyTo(message);
        _start = _end = 0;
        slow?.OnBegun();
        stream.ReceiveAll(message.AsSpan(beginning.Length));
        slow?.OnEnded(length);
        return PeerFrame.Read(header, message);
    }

    /// <summary>Waits until the buffer has at least the given number of unread bytes.</summary>
    private void Receive(int bytes)
    {
        if (_start == _end)
            _start = _end = 0;
        if (BufferBytes - _start < bytes)
        {
            _buffer.AsSpan(_start, _end - _start).CopyTo(_buffer);
            (_start, _end) = (0, _end - _start);
        }

        while (_end - _start < bytes)
            _end += stream.ReceiveSome(_buffer.AsSpan(_end));
    }
}
