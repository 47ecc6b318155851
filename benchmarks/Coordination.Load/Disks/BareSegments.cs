using Microsoft.Win32.SafeHandles;

namespace Coordination.Load.Disks;

/// <summary>
/// The least work for a log that finds its end by zeros. For each byte of the log, a thread writes a zero over an old
/// file and syncs it. The sizes are those of a replica's segments.
/// </summary>
internal sealed class BareSegments
{
    private const int SegmentBytes = 16 << 20;
    private const int BytesPerSync = 1 << 20;
    private const int BytesPerWrite = 64 << 10;

    private readonly object _gate = new();
    private readonly byte[] _zeros = new byte[BytesPerWrite];
    private long _used;

    /// <summary>Starts the thread. It runs until the process ends.</summary>
    public BareSegments(string folder) => new Thread(() => FillForEver(folder)) { IsBackground = true }.Start();

    /// <summary>Notes that the log has used up bytes. It never waits for the thread.</summary>
    public void Use(int bytes)
    {
        lock (_gate)
        {
            _used += bytes;
            if (_used >= SegmentBytes)
                Monitor.Pulse(_gate);
        }
    }

    private void FillForEver(string folder)
    {
        using SafeFileHandle file = BareLog.CreateFile(folder);
        while (true)
        {
            for (int offset = 0; offset < SegmentBytes; offset += BytesPerWrite)
            {
                RandomAccess.Write(file, _zeros, offset);
                if ((offset + BytesPerWrite) % BytesPerSync == 0)
                    BareLog.Sync(file);
            }

            lock (_gate)
            {
                while (_used < SegmentBytes)
                    Monitor.Wait(_gate);
                _used %= SegmentBytes; // What it could not keep up with must not burden the next measurement.
            }
        }
    }
}
