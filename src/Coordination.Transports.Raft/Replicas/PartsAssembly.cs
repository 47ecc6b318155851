using Coordination.Ensemble;
using Coordination.Ensemble.Internal;
using Coordination.Raft;
using Coordination.Raft.Members;
using Coordination.Transports.Raft.Peers;
using Coordination.Transports.Raft.Storage;
using Coordination.Work;
using Microsoft.Extensions.Logging;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Makes the parts of a replica from its directory, and connects them to each other and the front.</summary>
/// <param name="options">The options of the replica.</param>
/// <param name="directory">Its directory.</param>
/// <param name="peers">Its connections to the other replicas.</param>
/// <param name="front">Its side that faces the clients.</param>
/// <param name="logger">Its logger.</param>
/// <param name="fail">Ends the replica.</param>
internal sealed partial class PartsAssembly(
    RaftReplicaOptions options,
    DataDirectory directory,
    IPeers peers,
    ReplicaFront front,
    ILogger logger,
    Action<Exception> fail)
{
    private readonly TimeProvider _time = options.TimeProvider;
    private readonly IWorkScheduler _scheduler = WorkScheduler.For(options.TimeProvider);
    private readonly Random _random = directory.Options.Random;

    /// <summary>Loads the tree and makes the parts. They get neither ticks nor messages yet.</summary>
    /// <param name="log">The open log.</param>
    /// <param name="recovered">What the log had when it was opened.</param>
    /// <param name="newest">The newest snapshot, if it is being loaded already.</param>
    /// <param name="told">The members, if the replica has just joined them.</param>
    public ReplicaParts Make(WriteAheadLog log, RecoveredLog recovered, NewestSnapshot? newest, Membership? told)
    {
        if (recovered.Warning is { } warning)
            Log.Torn(logger, warning);
        RestoredTree restored = RestoredTree.Load(directory, recovered, LeaveOut, newest, told);
        RaftCore core = LaterVersion.Read(
            directory.Storage.Locate(SegmentName.Directory),
            () => FirstCore.Create(options, directory.Identity, restored, recovered, _random));
        options.Observer?.OnStarted(core);
        front.Exchanges.Begin(restored.Header.Position.Index);
        CheckDirectory(core.Members, recovered, isNew: told is not null);
        front.Ensemble.NoteFounding(restored.Origin.ZxidAt(0));
        front.Ensemble.Install(restored.Tree);

        var parts = new ReplicaParts
        {
            Peers = peers,
            Observer = options.Observer,
            Roster = new Roster(directory.Identity, core, _time),
        };
        parts.Roster.Recall([.. restored.EarlierMembers, restored.Header.Members], recovered.Entries);
        AddDiskActors(parts, log, restored);
        AddApplier(parts, restored);
        AddCore(parts, core);
        front.Connect(parts, new StoragePlaces(
            directory.Storage.Locate(SnapshotFiles.Directory),
            directory.Storage.Locate(SegmentName.Directory),
            parts.Writer.Writes,
            () => parts.Taker.LastZxid));
        return parts;
    }

    private void LeaveOut(string fault)
    {
        if (options.RefuseDamagedSnapshot)
            SnapshotCheck.Refuse(fault);
        Log.SnapshotLeftOut(logger, fault);
    }

    private void CheckDirectory(Membership members, RecoveredLog recovered, bool isNew)
    {
        if (NamedPeers.Compare(options, directory, members) is { } others)
            Log.OtherPeers(logger, others.Named, others.Members);
        if (options.FindPeers is not null && members.Members.Length == 1 && !isNew)
            Log.OnlyMember(logger, options.Replica);
        if (members.Members.Length == 1 && members.Has(options.Replica, directory.Identity.Incarnation))
            NewestSnapshot.RefuseAhead(directory.Snapshots, recovered);
        directory.Snapshots.NoteLeftovers(recovered);
    }

    private void AddDiskActors(ReplicaParts parts, WriteAheadLog log, RestoredTree restored)
    {
        SnapshotFiles files = directory.Snapshots;
        IWorkScheduler disk = directory.Options.Scheduler ?? _scheduler;
        parts.Taker = new SnapshotTaker(files, restored.Bases, OnSnapshot, _time, logger, disk, fail)
        {
            LastZxid = restored.Stored.Zxid,
        };
        parts.Sender = new SnapshotSender(files, parts, _time, logger, disk, fail) { Tick = options.Tick };
        parts.Receiver = new SnapshotReceiver(files, parts, _time, logger, disk, fail);
        parts.Writer = new WriterActor(log, parts, shortage => Log.Short(logger, shortage.Message), _time, disk, fail);

        void OnSnapshot(SnapshotHeader header, long bytes)
        {
            parts.Writer.Post(new WriterMessage(null, header.Position));
            parts.Core.Post(new CoreMessage(new RaftInput.SnapshotReady(header.Position.Index, bytes)));
        }
    }

    private void AddApplier(ReplicaParts parts, RestoredTree restored)
    {
        CoordinationEnsemble ensemble = front.Ensemble;

        // Without a cluster the core drops applied entries by itself. A trim asks the disk, which may block requests.
        SnapshotPolicy policy =
            front.IsAlone ? options.Snapshots with { BytesPerTrim = long.MaxValue } : options.Snapshots;
        var snapshots = new Snapshots(ensemble, directory.Snapshots, parts, restored, policy, _random);
        var digests = new StateDigests(
            ensemble, options.Replica, front.IsAlone ? 0 : options.Snapshots.EntriesPerDigest, logger);
        IWorkScheduler scheduler = options.AppliesOn ?? _scheduler;
        parts.Applier = new ApplierActor(
            ensemble, front.Commands, snapshots, front.Standing, digests, Tell, restored, scheduler, fail)
        {
            Backlog = new Backlog(options.BacklogBytes),
            Told = options.Applied,
            FindPreferred = front.Commands.FindPreferred,
            Behind = (leader, term, behind) => Log.ClockBehind(logger, leader, term, behind.TotalMinutes),
        };
        front.Standing.OnTermApplied(restored.Header.Position.Term);

        void Tell(PeerMessage.Digest digest) =>
            parts.Core.Post(new CoreMessage(null, Heard: digest, Peer: options.Replica));
    }

    private void AddCore(ReplicaParts parts, RaftCore core)
    {
        Roster roster = parts.Roster;
        var levels = new FeatureLevels(options.Replica, options.FeatureLevel);
        levels.Follow(core);
        string address = options.Peers.FirstOrDefault(peer => peer.Id == options.Replica)?.Address ?? "";
        ILogger apart = SteadyLogger.AlwaysApart(logger, _scheduler);
        var changes = new MemberChanges(roster, address, ReplicaFront.TicksOfSilence, _scheduler, OnRemoved, apart)
        {
            Named = [.. options.Peers.Select(peer => peer.Id)],
        };
        front.Calls.Begin(changes);
        if (!front.IsAlone)
        {
            new Reconfigurer(front.Calls, roster, front.Ensemble, _time)
                .Serve(front.Standing, options.AllowReconfiguration);
        }

        parts.Core = new CoreActor(
            core, parts, front.Exchanges, roster, changes, levels, new DeferredWrites(options.Window),
            _random.NextInt64(), _time, _scheduler, fail)
        {
            FindPreferred = front.Commands.FindPreferred,
        };
        parts.Watch = new ReplicaWatch(roster, core, parts, front.Ensemble, apart);
        parts.Inbox = new PeerInbox(parts, front.Silent, roster, levels, options.FixedPeers, OnRemoved, fail);
        front.Standing.Changed = front.IsAlone ? null : parts.Watch.OnLed;
    }

    private void OnRemoved() => fail(new StorageException(StorageFault.Removed,
        $"Replica {options.Replica} was removed from its cluster. To have it join again, start it with an empty "
        + "directory and add it."));
}
