using System.Buffers;
using Coordination.Protocol;

namespace Coordination.Transports.Tcp.Streams;

/// <summary>
/// The received bytes that were not read yet, in one pooled array. It grows by what really arrives, never by what a
/// length announces.
/// </summary>
internal sealed class ReceiveBuffer : IDisposable
{
    /// <summary>The length of the buffer that an idle connection keeps, bytes.</summary>
    private const int LeastBytes = 2 * 1024;

    /// <summary>The length of a busy connection's buffer, bytes. It is longer only while a frame is.</summary>
    private const int UsualBytes = 64 * 1024;

    private byte[] _buffer = [];
    private int _start;
    private int _end;
    private bool _wasFilled;

    // The bytes of a frame that was too long and has not arrived completely.
    private int _passedOver;

    /// <summary>The bytes that were not read yet.</summary>
    public ReadOnlySpan<byte> Waiting => _buffer.AsSpan(_start, _end - _start);

    /// <summary>The memory that those bytes keep in use.</summary>
    public int HeldBytes => _start == _end ? 0 : _buffer.Length;

    /// <summary>Room to receive into; never empty.</summary>
    public Memory<byte> MakeRoom()
    {
        if (_start == _end)
            Reuse();
        else if (_end == _buffer.Length && _start > 0 && _buffer.Length >= UsualBytes)
            Move(_buffer); // A shorter buffer grows: the peer sends more at a time than it holds.
        if (_end == _buffer.Length)
            Grow();
        return _buffer.AsMemory(_end);
    }

    /// <summary>Counts the bytes that were received into the room.</summary>
    public void Add(int count)
    {
        _end += count;
        _wasFilled = _end == _buffer.Length;
    }

    /// <summary>
    /// Whether the incomplete frame has reached the length of a usual buffer with the last receive. Ask when all
    /// complete frames are taken.
    /// </summary>
    /// <param name="count">The bytes of that receive.</param>
    public bool HasBegunLongFrame(int count) => _end - _start >= UsualBytes && _end - _start - count < UsualBytes;

    /// <summary>Skips bytes.</summary>
    public void Skip(int count) => _start += count;

    /// <summary>
    /// Takes the next frame, if all of it is there. It is valid until <see cref="MakeRoom"/> is called.
    /// </summary>
    public FrameStatus TryTake(int maxFrameBytes, out ReadOnlySpan<byte> frame)
    {
        FrameStatus status = TryPeek(maxFrameBytes, out frame);
        if (status == FrameStatus.Complete)
            Skip(FrameScanner.PrefixBytes + frame.Length);
        return status;
    }

    /// <summary>As <see cref="TryTake"/>, but the frame stays the next one.</summary>
    public FrameStatus TryPeek(int maxFrameBytes, out ReadOnlySpan<byte> frame)
    {
        PassOver();
        FrameStatus status = FrameScanner.Scan(Waiting, maxFrameBytes, out int length);
        frame = status == FrameStatus.Complete ? Waiting.Slice(FrameScanner.PrefixBytes, length) : default;
        return status;
    }

    /// <summary>
    /// The frame that <see cref="TryPeek"/> has found, as memory. It is valid until <see cref="MakeRoom"/> is called.
    /// </summary>
    /// <param name="length">The length of the frame, bytes.</param>
    public ReadOnlyMemory<byte> Lend(int length) => _buffer.AsMemory(_start + FrameScanner.PrefixBytes, length);

    /// <summary>
    /// As <see cref="TryTake"/>, but takes the head of a frame that is too long, and skips the rest as it arrives. So
    /// the caller knows what the frame was about, and the buffer never grows for it.
    /// </summary>
    /// <param name="maxFrameBytes">The longest frame that is taken whole.</param>
    /// <param name="headBytes">The length of the head that is taken of a longer one.</param>
    /// <param name="frame">The frame, or its head.</param>
    /// <param name="length">Length of the whole frame, bytes.</param>
    public FrameStatus TryTakeHead(int maxFrameBytes, int headBytes, out ReadOnlySpan<byte> frame, out int length)
    {
        FrameStatus status = TryTake(maxFrameBytes, out frame);
        length = frame.Length;
        if (status != FrameStatus.Malformed)
            return status;

        FrameScanner.Scan(Waiting, int.MaxValue, out length);
        if (length < headBytes)
            return FrameStatus.Malformed;
        if (Waiting.Length < FrameScanner.PrefixBytes + headBytes)
            return FrameStatus.NeedMore;
        frame = Waiting.Slice(FrameScanner.PrefixBytes, headBytes);
        Skip(FrameScanner.PrefixBytes + headBytes);
        _passedOver = length - headBytes;
        return FrameStatus.Complete;
    }

    /// <summary>Gives the buffer back if nothing waits in it. <see cref="MakeRoom"/> takes another one.</summary>
    public void Trim()
    {
        if (_start == _end)
            Dispose();
    }

    /// <summary>Gives the buffer back. No receive may be under way.</summary>
    public void Dispose()
    {
        if (_buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = [];
        _start = _end = 0;
    }

    private void PassOver()
    {
        int here = Math.Min(_passedOver, _end - _start);
        _passedOver -= here;
        Skip(here);
    }

    // All was read. One large frame does not keep its buffer; a buffer that was filled to its end was too small.
    private void Reuse()
    {
        _start = _end = 0;
        if (_buffer.Length > UsualBytes)
            Dispose();
        else if (_wasFilled && _buffer.Length < UsualBytes)
            Grow();
        _wasFilled = false;
    }

    private void Grow()
    {
        byte[] old = _buffer;
        Move(ArrayPool<byte>.Shared.Rent(Math.Max(LeastBytes, old.Length * 2)));
        if (old.Length > 0)
            ArrayPool<byte>.Shared.Return(old);
    }

    private void Move(byte[] target)
    {
        Waiting.CopyTo(target);
        _end -= _start;
        _start = 0;
        _buffer = target;
    }
}
