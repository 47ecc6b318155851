using System.Runtime.InteropServices;

namespace Coordination.Samples.Recipes.CommandLine;

/// <summary>
/// Standard output. A write throws an <see cref="IOException"/> if the reader of a pipe has gone. The stream of the
/// console hides that, so a command before <c>| head</c> would go on for ever.
/// </summary>
internal sealed partial class StandardOutput : Stream
{
    private const short Writable = 0x4; // POLLOUT. Without an event to look for, macOS reports none.
    private const short ErrorOrHangup = 0x8 | 0x10; // POLLERR and POLLHUP

    private readonly Stream _console = Console.OpenStandardOutput();

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => _console.Length;

    public override long Position
    {
        get => _console.Position;
        set => _console.Position = value;
    }

    public override void Write(byte[] buffer, int offset, int count)
    {
        var output = new Polled { Descriptor = 1, Wanted = Writable };
        bool hasNews = !OperatingSystem.IsWindows() && Poll(ref output, 1, timeoutMs: 0) > 0;
        if (hasNews && (output.Found & ErrorOrHangup) != 0)
            throw new IOException("Nobody reads the output any more.");
        _console.Write(buffer, offset, count);
    }

    public override void Flush() => _console.Flush();

    public override int Read(byte[] buffer, int offset, int count) => _console.Read(buffer, offset, count);

    public override long Seek(long offset, SeekOrigin origin) => _console.Seek(offset, origin);

    public override void SetLength(long value) => _console.SetLength(value);

    [LibraryImport("libc", EntryPoint = "poll")]
    private static partial int Poll(ref Polled descriptors, nuint count, int timeoutMs);

    // struct pollfd
    [StructLayout(LayoutKind.Sequential)]
    private struct Polled
    {
        public int Descriptor;
        public short Wanted;
        public short Found;
    }
}
