using Coordination.Ensemble;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Backups;
using Coordination.Transports.Raft.Imports;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Replicas;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Transports.Raft;

/// <summary>
/// A durable ensemble inside this process. Every answered write is on the disk. The next process that opens the
/// directory finds all data and sessions, however this one ended. Several processes, each with a replica, form a
/// cluster.
/// </summary>
/// <example><code>
/// await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions { Directory = directory });
/// await using CoordinationClient client = await CoordinationClient.ConnectAsync(replica.Transport);
/// </code></example>
public sealed class RaftReplica : IAsyncDisposable
{
    private readonly RunningReplica _running;
    private bool _isDisposed;

    private RaftReplica(RunningReplica running, RaftReplicaOptions options)
    {
        _running = running;
        Transport = new ReplicaTransport(running.Ensemble)
        {
            IsReady = () => running.IsReady,
            Origin = ConnectionOrigin.InProcess with { Proven = [.. options.LocalIdentities] },
        };
        ReplicaMetrics.Add(running, options.Replica);
    }

    /// <summary>Connects clients to this replica. Any number of clients may share it.</summary>
    public ITransport Transport { get; }

    /// <summary>The ensemble of this replica. Pass it to a server that serves other processes.</summary>
    public CoordinationEnsemble Ensemble => _running.Ensemble;

    /// <summary>
    /// Cancelled when the replica cannot go on, for example because its disk failed or is full. It then serves no
    /// client, and <see cref="CoordinationEnsemble.Failure"/> has the reason. All answered writes are on the disk,
    /// unless its files were moved or deleted. Dispose the replica and start another.
    /// </summary>
    public CancellationToken Failed => _running.Failed;

    /// <summary>
    /// Whether this replica leads its cluster at present. A replica without others always does. In an upgrade, stop the
    /// leader last. Do not use it to choose one process for some work, as it may change at any time: use the election
    /// recipe.
    /// </summary>
    public bool IsLeader => Ensemble.Mode is "leader" or "standalone";

    /// <summary>
    /// Whether this replica has caught up, takes writes, and votes unless it is an observer. In a rolling update, wait
    /// for it before you stop the next member. While the voters change, it is briefly false on all members. It is also
    /// false while the disk has not ended a write for 5 s, and while writes have waited 200 ticks for a commit.
    /// </summary>
    public bool IsReady => _running.IsReady;

    /// <summary>
    /// The members of the cluster, as far as this replica knows them; empty until the cluster is founded. A new member
    /// is an observer until it has nearly all data.
    /// </summary>
    public IReadOnlyList<RaftPeer> Members => _running.Members is { } members
        ? [.. members.Members.ToArray().Select(member => new RaftPeer(member.Id, member.Address)
        {
            IsObserver = (member.Roles & (MemberRoles.Voter | MemberRoles.OldVoter)) == 0,
        })]
        : [];

    /// <summary>
    /// Opens the directory and starts serving clients. This takes one to two seconds per million znodes. A member also
    /// waits if its <see cref="RaftReplicaOptions.Tick"/> was lowered.
    /// </summary>
    /// <param name="options">The replica's options. Do not change them afterwards.</param>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">
    /// An option is out of its range.
    /// </exception>
    /// <exception cref="IOException">
    /// The directory is in use, is damaged, belongs to another replica, has a later format, or was restored only in
    /// part. The message names the file and the position, or the entry of the log. A damaged file is not changed.
    /// </exception>
    /// <exception cref="System.Net.Sockets.SocketException">
    /// This replica's address in <see cref="RaftReplicaOptions.Peers"/> is in use, or is not an address of this
    /// machine. If a host name means another machine, a replica that may leave loopback listens on all addresses. With
    /// a secret or TLS, it also does that if its name has several addresses.
    /// </exception>
    /// <example><code>
    /// await using RaftReplica replica = RaftReplica.Start(new RaftReplicaOptions
    /// {
    ///     Replica = id,
    ///     Peers = members,
    ///     Directory = folder,
    ///     PeerSecret = "known to the members alone",
    /// });
    /// </code></example>
    public static RaftReplica Start(RaftReplicaOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Validate();
        EnsembleOptionsValidator.ThrowIfInvalid(options);
        using IDisposable watch = StartWatch.Begin(options);

        // Once the directory has an identity, neither a wrong number nor a restoration can be corrected.
        if (options.Peers.Count > 0 && !DataDirectory.IsUsed(new DiskStorage(options.Directory)))
            new TcpPeers(options, NullLogger.Instance).CheckOwnAddress();
        if (options.Peers.Count > 0)
            Rehearsal.Begin();
        try
        {
            return new RaftReplica(RealReplica.Start(options), options);
        }
        catch (StorageException error) when (error.Fault == StorageFault.Damaged)
        {
            throw new StorageException(error.Fault,
                $"{error.Message} If the damaged directory cannot be mended, replace this member of its cluster. "
                + "Without other members, salvage the directory. "
                + "If that is refused, restore a backup into another directory.",
                error);
        }
    }

    /// <summary>
    /// Fills an empty directory from a backup. A replica that is started there founds a new cluster with all znodes and
    /// sessions of the backup. Its zxids and fencing tokens are greater than all of the old cluster. For a cluster of
    /// several members, restore the same backup for each.
    /// </summary>
    /// <param name="directory">
    /// The <see cref="RaftReplicaOptions.Directory"/>. It is created if it does not exist.
    /// </param>
    /// <param name="backup">
    /// A backup of <see cref="BackupAsync"/>. It is read from its present position to its end.
    /// </param>
    /// <param name="cancellationToken">Stops the restoration. The directory then stays empty.</param>
    /// <returns>The zxid of the last change in the backup.</returns>
    /// <exception cref="IOException">
    /// The directory is not empty, the backup is damaged or incomplete, or a later version wrote it. The message names
    /// the offset of any damage.
    /// </exception>
    /// <example><code>
    /// await using (FileStream backup = File.OpenRead(file))
    ///     await RaftReplica.RestoreAsync(directory, backup);
    /// </code></example>
    public static ValueTask<Zxid> RestoreAsync(
        string directory, Stream backup, CancellationToken cancellationToken = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(directory);
        ArgumentNullException.ThrowIfNull(backup);
        return Backup.RestoreAsync(new DiskStorage(directory), backup, cancellationToken);
    }

    /// <summary>
    /// Fills an empty directory from the files of Apache ZooKeeper 3.5 to 3.9. Stop ZooKeeper first. The import reads
    /// the newest complete snapshot and the transaction logs after it, as ZooKeeper itself does. A replica that is
    /// started there has all znodes with their stats and ACLs, and all sessions, which clients may continue. For a
    /// cluster of several members, import the same files for each.
    /// </summary>
    /// <param name="directory">
    /// The <see cref="RaftReplicaOptions.Directory"/>. It is created if it does not exist.
    /// </param>
    /// <param name="dataDirectory">ZooKeeper's <c>dataDir</c>. The import does not change it.</param>
    /// <param name="logDirectory">
    /// ZooKeeper's <c>dataLogDir</c>, if it has one. To import a snapshot without transaction logs, pass
    /// <paramref name="dataDirectory"/> again.
    /// </param>
    /// <param name="logger">Gets a warning for everything that was left out.</param>
    /// <param name="acceptLoss">Whether the import goes on if data is missing. Each loss is then a warning.</param>
    /// <returns>The zxid of the last transaction.</returns>
    /// <exception cref="IOException">
    /// The directory is not empty, there is no transaction log, or the files are so damaged that ZooKeeper would not
    /// start from them. The message names the file and the offset. Without <paramref name="acceptLoss"/>, the import
    /// is also refused if transactions or ACLs are missing, or if a log may be cut off. You can repeat it in the same
    /// directory.
    /// </exception>
    public static Zxid ImportZooKeeper(
        string directory, string dataDirectory, string? logDirectory = null, ILogger? logger = null,
        bool acceptLoss = false)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(directory);
        ArgumentException.ThrowIfNullOrWhiteSpace(dataDirectory);
        var storage = new DiskStorage(directory);
        using IDisposable held = FoundingTree.Claim(storage);
        using SnapshotFileWriter founding = FoundingTree.Begin(storage);
        ZnodeTree tree = new ZooKeeperImport(logger ?? NullLogger.Instance, acceptLoss)
            .Read(dataDirectory, logDirectory);
        FoundingTree.Write(founding, tree);
        return tree.LastZxid;
    }

    /// <summary>
    /// Fills an empty directory from those of stopped replicas, after their cluster has lost the majority for good. A
    /// replica that is started there founds a new cluster, as after <see cref="RestoreAsync"/>. It has every write in
    /// the newest of their logs, answered or not. For a cluster of several members, salvage the same copies for each.
    /// </summary>
    /// <param name="directory">
    /// The <see cref="RaftReplicaOptions.Directory"/>. It is created if it does not exist.
    /// </param>
    /// <param name="survivors">
    /// The directories of all replicas that are left, or copies. They must be writable, but their logs and snapshots
    /// are not changed.
    /// </param>
    /// <returns>The zxid of the last write.</returns>
    /// <exception cref="ArgumentException">No survivor is named, or a path is null, empty or white space.</exception>
    /// <exception cref="IOException">
    /// The directory is not empty; that of a survivor is in use, is damaged, was copied in part, has no data or
    /// was written by a later version; or the survivors belong to different clusters.
    /// </exception>
    public static Zxid SalvageReplicas(string directory, params IReadOnlyList<string> survivors)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(directory);
        ArgumentNullException.ThrowIfNull(survivors);
        if (survivors.Count == 0 || survivors.Any(string.IsNullOrWhiteSpace))
            throw new ArgumentException("Name the directory of each survivor, and at least one.", nameof(survivors));
        return Salvage.Fill(new DiskStorage(directory), [.. survivors.Select(path => new DiskStorage(path))]);
    }

    /// <summary>
    /// Writes a backup of everything that the replica has at one moment: znodes, sessions and pending answers. The
    /// replica serves clients meanwhile. Any member of a cluster can do it, while it has a majority. It first waits
    /// until it has every write that any member has answered before the call.
    /// </summary>
    /// <param name="destination">A file or another stream. It is flushed, not closed.</param>
    /// <param name="cancellationToken">Stops the backup. The part that was written is not usable.</param>
    /// <returns>The zxid of the last change in the backup.</returns>
    /// <exception cref="InvalidOperationException">
    /// The replica has failed, is disposed, has no majority, or is still catching up. Its data may then be old. Or
    /// its memory is damaged, so that the backup could not be restored.
    /// </exception>
    /// <example><code>
    /// var durable = new FileStreamOptions
    /// {
    ///     Mode = FileMode.Create,
    ///     Access = FileAccess.Write,
    ///     BufferSize = 1_048_576,
    ///     Options = FileOptions.WriteThrough, // On Linux, Flush(true) does not report a failure of the disk.
    /// };
    /// await using (var backup = new FileStream(file + ".new", durable))
    ///     await replica.BackupAsync(backup);
    ///
    /// File.Move(file + ".new", file, overwrite: true); // A failure keeps the last backup.
    /// </code></example>
    public ValueTask<Zxid> BackupAsync(Stream destination, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(destination);
        ObjectDisposedException.ThrowIf(Ensemble.IsDisposed, this);
        return Backup.SaveAsync(Ensemble, destination, cancellationToken);
    }

    /// <summary>
    /// Adds a member, and returns when it has all data and votes. Start its process before or during the call, with an
    /// empty directory and <see cref="RaftReplicaOptions.Peers"/> that name the present members and itself. For an
    /// existing member, the call changes its address, or whether it votes. A running member then announces the address
    /// in its own options, if that is another one. An observer gets its data after the call: see <see cref="IsReady"/>.
    /// A call on a founder waits until the cluster is founded. Every call waits while the leader has fixed peers.
    /// </summary>
    /// <param name="member">The member. Any replica of the cluster can add it.</param>
    /// <param name="cancellationToken">Stops the waiting. The member may still be added.</param>
    /// <exception cref="ArgumentException">The number is 0, or the address is not <c>host:port</c>.</exception>
    /// <exception cref="InvalidOperationException">
    /// A member with another directory has the number, more than 7 members would vote, or the member was removed during
    /// the call. Or this replica is no member of a cluster or has <see cref="RaftReplicaOptions.FixedPeers"/>.
    /// </exception>
    /// <exception cref="IOException">
    /// This replica failed during the call. The member may or may not be added.
    /// </exception>
    public ValueTask AddMemberAsync(RaftPeer member, CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(member);
        if (member.Id is 0 or > RaftReplicaOptions.MostReplicas || !PeerAddress.IsValid(member.Address))
        {
            throw new ArgumentException(
                $"{member.Id}={member.Address}: a member needs a number from 1, and host:port.", nameof(member));
        }

        MemberRoles role = member.IsObserver ? MemberRoles.Learner : MemberRoles.Joining;
        return _running.ChangeAsync(new Member(member.Id, default, role, member.Address), cancellationToken);
    }

    /// <summary>
    /// Removes a member, running or not, and returns when the cluster no longer needs its vote. The removed replica
    /// then serves no client, and its <see cref="Failed"/> is cancelled. If there is no such member, nothing happens.
    /// The call waits while too few of the other members are connected to go on without this one, and while the leader
    /// has fixed peers.
    /// </summary>
    /// <param name="id">The number of the member. Any replica of the cluster can remove it.</param>
    /// <param name="cancellationToken">Stops the waiting. The member may still be removed.</param>
    /// <exception cref="InvalidOperationException">
    /// No voting member would be left, or this replica is no member of a cluster or has
    /// <see cref="RaftReplicaOptions.FixedPeers"/>.
    /// </exception>
    /// <exception cref="IOException">
    /// This replica failed during the call. The member may or may not be removed.
    /// </exception>
    public ValueTask RemoveMemberAsync(byte id, CancellationToken cancellationToken = default) =>
        _running.ChangeAsync(new Member(id, default, MemberRoles.Leaving, ""), cancellationToken);

    /// <summary>
    /// Stops the replica. A leader first hands leadership over to another member. Then all connections are closed,
    /// and the directory is released. A write without an answer may or may not be done. With the default
    /// <see cref="EnsembleOptions.ShutdownTimeout"/>, it returns within 11 s, if the thread pool has a free thread. If
    /// the disk or the logger hangs, it tries to log a warning, and the directory may stay locked until that is over. A
    /// second call does not wait for the first.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isDisposed, true))
            return;
        await _running.HandOverAsync().ConfigureAwait(false);
        await _running.DisposeAsync().ConfigureAwait(false);
        ReplicaMetrics.Remove(_running);
    }
}
