using System.Globalization;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Imports;

/// <summary>
/// Reads ZooKeeper's files as ZooKeeper does when it starts (<c>FileTxnSnapLog.restore</c>): the newest complete
/// snapshot, then all transactions after it.
/// </summary>
/// <param name="logger">Gets the warnings.</param>
/// <param name="acceptsLoss">If it is false, a warning about lost data is thrown instead.</param>
internal sealed partial class ZooKeeperImport(ILogger logger, bool acceptsLoss)
{
    /// <summary>The directory in which ZooKeeper keeps its snapshots and logs.</summary>
    public const string VersionDirectory = "version-2";

    private const string SnapshotPrefix = "snapshot.";
    private const string LogPrefix = "log.";
    private const int EpochBits = 32;

    private readonly List<string> _unknown = []; // The files that are left out for their names.
    private readonly List<long> _shown = []; // The zxids that the snapshots show. The logs must reach each.
    private long _zxid;
    private long _logged; // The zxid of the last transaction in the logs.

    private ILogger Losses => acceptsLoss ? logger : new RefusingLogger();

    /// <exception cref="StorageException">
    /// ZooKeeper would not start from these files, or there is no transaction log. A missing log is accepted only if
    /// both arguments name the same directory. Or data would be lost, and that is not accepted.
    /// </exception>
    public ZnodeTree Read(string dataDirectory, string? logDirectory)
    {
        string data = VersionOf(dataDirectory);
        string logs = VersionOf(logDirectory ?? dataDirectory);
        string reading = data;
        try
        {
            ImportedTree tree = ReadSnapshot(data);
            reading = logs;
            long snapshot = _zxid;
            string[] paths = List(logs, LogPrefix, isKnownEnding: static _ => false);
            if (paths.Length == 0 && (logDirectory is null || Path.GetRelativePath(data, logs) != "."))
            {
                throw new StorageException(StorageFault.Foreign,
                    $"{logs} has no transaction log of ZooKeeper, so all writes after the snapshot would be missing. "
                    + "Name the dataLogDir too. To import the snapshot alone, name the dataDir as dataLogDir.");
            }

            // The last log that begins before the end of the snapshot may continue after it.
            int first = Math.Max(0, Array.FindLastIndex(paths, path => ZxidOf(path) <= snapshot));
            for (int i = first; i < paths.Length; i++)
                ReadLog(tree, paths[i], snapshot, next: paths.ElementAtOrDefault(i + 1));
            long reached = _shown.Max();
            if (_logged < reached && (paths.Length > 0 || snapshot < reached))
                Log.LogsEndEarly(Losses, logs, new Zxid(_logged), new Zxid(reached));
            return Finish(tree, data);
        }
        catch (Exception error) when (error is UnauthorizedAccessException or (IOException and not StorageException))
        {
            throw DiskError.Translate(error, reading, "read");
        }
    }

    /// <summary>
    /// Whether a transaction can have this zxid. The first zxid of an epoch stands for the election. Snapshots are
    /// named after it, and <c>/zookeeper/config</c> has it in its stat, but no log has it.
    /// </summary>
    public static bool IsOfTransaction(long zxid) => (uint)zxid != 0;

    private ZnodeTree Finish(ImportedTree tree, string directory)
    {
        // A file that is named after a later transaction is no copy of one that was read.
        foreach (string path in _unknown)
            Log.UnknownName(ZxidOf(path) > _zxid && IsOfTransaction(ZxidOf(path)) ? Losses : logger, path);
        if (tree.FindOwnerlessParents() is [var parent, ..] parents)
            Log.OwnerlessParents(Losses, parents.Length, parent);
        if (tree.DeleteOwnerless(_zxid) is [var first, ..] ownerless)
            Log.Ownerless(logger, ownerless.Length, first);
        if (tree.FirstInvalid is { } invalid)
        {
            throw new StorageException(StorageFault.Foreign,
                $"{directory} has the znode {invalid}, which no present client can use: {ZPathRules.FindFault(invalid)}"
                + ". Delete it in ZooKeeper, and import again.");
        }

        if (tree.WithoutAcl.Min(StringComparer.Ordinal) is { } closed)
            Log.WithoutAcl(Losses, tree.WithoutAcl.Count, closed);
        return tree.Finish(_zxid);
    }

    private ImportedTree ReadSnapshot(string directory)
    {
        List<(string Path, StorageException Fault)> skipped = [];
        foreach (string path in List(directory, SnapshotPrefix, ZooKeeperSnapshot.IsCompression).Reverse())
        {
            try
            {
                ImportedTree tree = ZooKeeperSnapshot.Read(path);
                _zxid = ZxidOf(path);
                _shown.AddRange(tree.NewestInSnapshot, IsOfTransaction(_zxid) ? _zxid : 0);
                skipped.ForEach(newer => Log.SnapshotLeftOut(logger, newer.Path, newer.Fault.Message));
                return tree;
            }
            catch (StorageException error)
            {
                skipped.Add((path, error));
                _shown.Add(ZxidOf(path)); // Also that of an election: a follower that got it may lack writes before it.
            }
        }

        throw skipped is [var newest, ..]
            ? newest.Fault
            : new StorageException(StorageFault.Foreign, $"{directory} has no ZooKeeper snapshot.");
    }

    private void ReadLog(ImportedTree tree, string path, long snapshot, string? next)
    {
        using TransactionLog? log = TransactionLog.Open(path);
        if (log is null && next is not null)
            throw new StorageException(StorageFault.Damaged, $"{path} is damaged: it ends within its header.");
        if (log is not null)
            Apply(log, tree, path, snapshot);

        // ZooKeeper may have stopped at such a moment, and starts from the file. But an interrupted copy is likelier.
        if (log is not { IsCutOff: false } && (next is null || ZxidOf(next) > _zxid + 1))
            Log.CutOff(Losses, path, new Zxid(_zxid));
    }

    private void Apply(TransactionLog log, ImportedTree tree, string path, long snapshot)
    {
        var transactions = new Transactions(tree);
        while (log.TryRead(out ReadOnlySpan<byte> transaction))
        {
            if (transactions.Apply(transaction, snapshot, out long zxid) is { } fault)
                throw log.Damaged(fault);
            _logged = Math.Max(_logged, zxid);
            if (zxid > _zxid + 1 && !IsNextInLaterEpoch(zxid))
                Log.Missing(Losses, new Zxid(_zxid), new Zxid(zxid), path);
            _zxid = Math.Max(_zxid, zxid);
        }

        if (log.FindBehindEnd() is { } later)
            Log.Hole(Losses, path, log.Offset, later, new Zxid(_zxid));
        else if (log.IsTorn)
            Log.Torn(logger, path, log.Offset);
    }

    // An epoch may end at any zxid, so only another file can show that its last transactions are missing.
    private bool IsNextInLaterEpoch(long zxid) => zxid >> EpochBits > _zxid >> EpochBits && (uint)zxid <= 1
        && !_shown.Concat(_unknown.Select(ZxidOf)).Any(seen => IsOfTransaction(seen) && _zxid < seen && seen < zxid);

    // The caller may pass the dataDir, or the version-2 directory in it.
    private static string VersionOf(string directory)
    {
        string inner = Path.Combine(directory, VersionDirectory);
        return Directory.Exists(inner) ? inner : directory;
    }

    /// <summary>The files with a prefix, in the order of their zxids.</summary>
    /// <remarks>A copy such as <c>log.1.bak</c> would hide the real file, or apply old transactions again.</remarks>
    private string[] List(string directory, string prefix, Func<string, bool> isKnownEnding)
    {
        ILookup<bool, string> byKnownName = Directory.EnumerateFiles(directory, prefix + "*")
            .Where(path => ZxidOf(path) >= 0)
            .OrderBy(ZxidOf)
            .ToLookup(path => Path.GetFileName(path).Split('.', 3) is not [_, _, var more] || isKnownEnding(more));
        _unknown.AddRange(byKnownName[false]);
        return [.. byKnownName[true]];
    }

    /// <summary>The zxid in the name of a file; -1 if it has none.</summary>
    private static long ZxidOf(string path) =>
        Path.GetFileName(path).Split('.') is [_, var zxid, ..]
        && long.TryParse(zxid, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out long value)
            ? value
            : -1;
}
