using System.Runtime.InteropServices;
using Coordination.Transports.Raft;
using Microsoft.Extensions.Logging;

namespace Coordination.Samples.Server;

/// <summary>The first content of an empty directory, and the file for backups of the running server.</summary>
internal sealed class StoredData
{
    private readonly Lock _saving = new();

    /// <summary>The backup to restore; null for none.</summary>
    public string? Restored { get; set; }

    /// <summary>The <c>dataDir</c> of the ZooKeeper to import; null for none.</summary>
    public string? Imported { get; set; }

    /// <summary>Its <c>dataLogDir</c>, if it has one.</summary>
    public string? ImportedLog { get; set; }

    /// <summary>Whether the import goes on if ZooKeeper's files lack data.</summary>
    public bool AcceptsImportLoss { get; set; }

    /// <summary>The directories of stopped replicas to salvage.</summary>
    public IReadOnlyList<string> Salvaged { get; set; } = [];

    /// <summary>The file for a backup at each SIGHUP; null for none.</summary>
    public string? Backup { get; set; }

    /// <summary>Whether a flag names the first content.</summary>
    public bool HasSource => Restored is not null || Imported is not null || Salvaged.Count > 0;

    /// <summary>Whether more than one flag names the first content.</summary>
    public bool HasSeveralSources =>
        new[] { Restored is not null, Imported is not null, Salvaged.Count > 0 }.Count(static isNamed => isNamed) > 1;

    /// <summary>Fills the directory, if a flag names its first content.</summary>
    /// <exception cref="IOException">The directory is not empty, or its source cannot be used.</exception>
    public async Task FillAsync(string directory, ILogger logger)
    {
        if (!HasSource)
            return;
        Zxid zxid;
        if (Restored is not null)
        {
            logger.LogInformation("Restoring {Source} into {Directory}.", Restored, directory);
            await using FileStream backup = File.OpenRead(Restored);
            zxid = await RaftReplica.RestoreAsync(directory, backup);
        }
        else if (Imported is not null)
        {
            logger.LogInformation("Importing {Source} into {Directory}.", Imported, directory);
            zxid = RaftReplica.ImportZooKeeper(directory, Imported, ImportedLog, logger, AcceptsImportLoss);
        }
        else
        {
            logger.LogInformation("Salvaging {Source} into {Directory}.", string.Join(", ", Salvaged), directory);
            zxid = RaftReplica.SalvageReplicas(directory, Salvaged);
        }

        logger.LogInformation("Filled {Directory}. The last zxid is {Zxid}.", directory, zxid);
    }

    /// <summary>Writes a backup at each SIGHUP. A complete one replaces the last.</summary>
    public IDisposable? SaveOnSignal(RaftReplica replica, ILogger logger) =>
        Backup is not { } path ? null : PosixSignalRegistration.Create(PosixSignal.SIGHUP, signal =>
        {
            signal.Cancel = true;
            Replace(path, file => Save(replica, file), logger);
        });

    /// <summary>Replaces the backup, and logs the outcome.</summary>
    public void Replace(string path, Func<Stream, Zxid> save, ILogger logger)
    {
        try
        {
            using Lock.Scope alone = _saving.EnterScope(); // Each signal has a thread of its own.
            Zxid zxid = ReplacedFile.Write(path, save);
            logger.LogInformation("Saved all up to {Zxid} to {Path}.", zxid, path);
        }
        catch (Exception error) when (IsOrdinary(error))
        {
            logger.LogError(error, "The backup to {Path} has failed.", path);
        }
    }

    /// <summary>Waits for a running backup. A script may ask for one just before it stops the server.</summary>
    public void AwaitBackup() => _saving.EnterScope().Dispose();

    private static Zxid Save(RaftReplica replica, Stream file) =>
        replica.BackupAsync(file).AsTask().GetAwaiter().GetResult();

    // The disk or the heap is full, or the replica does not serve. The server goes on, or reports its own failure. .NET
    // reports a file that is too large for its file system as an argument out of range.
    private static bool IsOrdinary(Exception error) =>
        error is IOException or UnauthorizedAccessException or InvalidOperationException or ArgumentOutOfRangeException
            or OutOfMemoryException;
}
