using System.Diagnostics;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Coordination.Tests.Transports.Raft.Storage;

/// <summary>Hard links and leases, for which .NET has no methods.</summary>
internal static class LinuxFiles
{
    private const int SetLease = 1024; // F_SETLEASE
    private const int WriteLease = 1;  // F_WRLCK

    private delegate int FileControl(SafeFileHandle file, int command, int argument);

    public static async Task LinkAsync(string file, string link)
    {
        using Process linking = Process.Start("ln", [file, link]);
        await linking.WaitForExitAsync(TestContext.Current.CancellationToken);
        Assert.Equal(0, linking.ExitCode);
    }

    /// <summary>Some file systems grant none, and the setting fs.leases-enable turns them off. See fcntl(2).</summary>
    public static bool GrantsLeases(DirectoryInfo folder)
    {
        FileControl control = Marshal.GetDelegateForFunctionPointer<FileControl>(
            NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "fcntl"));
        string path = Path.Combine(folder.FullName, "leased");
        using SafeFileHandle file = File.OpenHandle(path, FileMode.Create, FileAccess.ReadWrite);
        File.Delete(path); // Now nobody can open it and break the lease, whose signal would end the process.
        return control(file, SetLease, WriteLease) == 0;
    }
}
