using System.ComponentModel;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Tcp.Server.Polling;

/// <summary>Waits for many sockets at a time (epoll(7)). It reports each change once.</summary>
internal sealed partial class Epoll
{
    /// <summary>The key that is ready after <see cref="Wake"/>.</summary>
    public const long Woken = -1;

    /// <summary>Bytes have arrived, or a client (EPOLLIN).</summary>
    public const uint Input = 0x1;

    /// <summary>The socket takes bytes (EPOLLOUT).</summary>
    public const uint Room = 0x4;

    /// <summary>
    /// The peer has ended the connection or its half of it (EPOLLRDHUP, EPOLLHUP and EPOLLERR).
    /// </summary>
    public const uint End = 0x2018;

    private const int Add = 1;
    private const uint OncePerChange = 1u << 31; // EPOLLET
    private const int CloseOnExec = 0x80000;
    private const int Interrupted = 4;

    /// <summary>
    /// The most sockets of one round. A busy client sleeps and is woken once per round, so longer rounds cost less.
    /// With 16, a server does 5 % fewer sets per second, and 16 % fewer on a busy host. But answers wait for the end of
    /// their round.
    /// </summary>
    private const int MostEvents = 64;

    // struct epoll_event is packed on x86-64 only.
    private static readonly bool IsPacked = RuntimeInformation.ProcessArchitecture == Architecture.X64;
    private static readonly int EventBytes = IsPacked ? 12 : 16;
    private static readonly int DataOffset = IsPacked ? 4 : 8;

    private readonly byte[] _events = new byte[MostEvents * 16];

    // If the second cannot be opened, the garbage collector closes the first.
    private readonly SafeFileHandle _descriptor = new(Check(EpollCreate(CloseOnExec)), ownsHandle: true);
    private readonly SafeFileHandle _waker = new(Check(EventDescriptor(0, CloseOnExec)), ownsHandle: true);

    public Epoll() => Watch(_waker, Woken);

    /// <summary>Starts to watch a socket under a key. Closing the socket ends it.</summary>
    public void Watch(SafeHandle descriptor, long key)
    {
        Span<byte> one = stackalloc byte[16];
        one.Clear();
        MemoryMarshal.Write(one, Input | Room | End | OncePerChange);
        MemoryMarshal.Write(one[DataOffset..], key);
        Check(EpollControl(_descriptor, Add, descriptor, ref one[0]));
    }

    /// <summary>Ends a wait from another thread.</summary>
    public void Wake() => Check((int)Write(_waker, 1, sizeof(long)));

    /// <summary>Waits until something is ready. Returns the number of ready keys.</summary>
    public int Wait()
    {
        int count = EpollWait(_descriptor, ref _events[0], MostEvents, timeout: -1);
        return count < 0 && Marshal.GetLastPInvokeError() == Interrupted ? 0 : Check(count);
    }

    /// <summary>
    /// A ready key, and what holds for it: <see cref="Input"/>, <see cref="Room"/>, <see cref="End"/>.
    /// </summary>
    public (long Key, uint Events) Ready(int index)
    {
        ReadOnlySpan<byte> one = _events.AsSpan(index * EventBytes, EventBytes);
        return (MemoryMarshal.Read<long>(one[DataOffset..]), MemoryMarshal.Read<uint>(one));
    }

    private static int Check(int result) =>
        result >= 0 ? result : throw new Win32Exception(Marshal.GetLastPInvokeError());

    [LibraryImport("libc", EntryPoint = "epoll_create1", SetLastError = true)]
    private static partial int EpollCreate(int flags);

    [LibraryImport("libc", EntryPoint = "epoll_ctl", SetLastError = true)]
    private static partial int EpollControl(SafeHandle epoll, int operation, SafeHandle descriptor, ref byte one);

    [LibraryImport("libc", EntryPoint = "epoll_wait", SetLastError = true)]
    private static partial int EpollWait(SafeHandle epoll, ref byte events, int most, int timeout);

    [LibraryImport("libc", EntryPoint = "eventfd", SetLastError = true)]
    private static partial int EventDescriptor(uint initial, int flags);

    [LibraryImport("libc", EntryPoint = "write", SetLastError = true)]
    private static partial nint Write(SafeHandle descriptor, in long bytes, nint length);
}
