using Microsoft.Win32.SafeHandles;

namespace Coordination.Transports.Raft.Storage;

/// <summary>
/// Frees the room of a file that is deleted and still open. A file system may tell the disk of all freed blocks at
/// once, and the syncs of the log wait for that: 36 ms after a snapshot of 1,000,000 znodes. So a file is shortened
/// step by step.
/// </summary>
internal static class DeletedFile
{
    /// <summary>The free room with which the next files need not wait for the room of deleted ones, in bytes.</summary>
    public const long LeastAmpleBytes = 1 << 30;

    private const int StepBytes = 4 << 20;

    // Memory is then freed about as fast as a busy replica fills its next files. With rests of 2 ms, fresh
    // pages took 9 % of the processor time on a virtual machine, probably because its host takes unused memory back.
    private const int LongRestMs = 30;
    private const int ShortRestMs = 2;

    private static readonly ManualResetEventSlim Never = new(initialState: false, spinCount: 0);

    /// <summary>
    /// Closes the file. It blocks for long. The deletion must be durable, or a shortened file could come back.
    /// </summary>
    /// <param name="file">The file.</param>
    /// <param name="directory">A directory on the same disk.</param>
    public static void Free(SafeFileHandle file, string directory)
    {
        try
        {
            if (!FileUse.IsExclusive(file, names: 0))
                return;
            var disk = new DriveInfo(directory);
            for (long length = RandomAccess.GetLength(file) - StepBytes; length > 0; length -= StepBytes)
            {
                RandomAccess.SetLength(file, length);
                Never.Wait(RestMs(length, disk.AvailableFreeSpace));
            }
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Closing frees the rest.
        }
        finally
        {
            file.Dispose();
        }
    }

    /// <summary>
    /// Returns the rest after a step. It is long only if the next files cannot fill the disk before the file is gone.
    /// </summary>
    public static int RestMs(long leftBytes, long freeBytes) =>
        freeBytes >= LeastAmpleBytes + (4 * leftBytes) ? LongRestMs : ShortRestMs;
}
