using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Tree.Commands;
using Coordination.Tree.Operations;
using Coordination.Tree.Quotas;
using Coordination.Tree.Security;
using Coordination.Tree.Sessions;
using Coordination.Tree.Snapshots;
using Coordination.Tree.Znodes;

namespace Coordination.Tree;

/// <summary>
/// The replicated state: the znodes, the sessions and the answers that they have not acknowledged. It has the semantics
/// of ZooKeeper.
/// </summary>
/// <remarks>
/// It does no I/O and reads no clock: the same commands always lead to the same tree and the same answers. It has no
/// lock, so make one call at a time.
/// </remarks>
public sealed class ZnodeTree
{
    private const int MostReapableLookedAt = 10_000;

    private readonly TreeState _state;
    private readonly CommandApplier _applier;

    /// <summary>Creates the tree of a new ensemble, with the root and the znodes below <c>/zookeeper</c>.</summary>
    /// <param name="settings">The replicated settings. Default: null, for <see cref="TreeSettings.Default"/>.</param>
    /// <param name="begin">A zxid below those of all commands, for an ensemble that continues another one. Default:
    /// <see cref="Zxid.None"/>.</param>
    public ZnodeTree(TreeSettings? settings = null, Zxid begin = default)
        : this(new TreeState(settings ?? TreeSettings.Default), begin, lastTimeMs: 0)
    {
        Begin = begin;
        ReservedPaths.Plant(_state);
    }

    internal ZnodeTree(TreeState state, Zxid lastZxid, long lastTimeMs)
    {
        _state = state;
        _applier = new CommandApplier(state);
        LastZxid = lastZxid;
        LastTimeMs = lastTimeMs;
    }

    /// <summary>
    /// The zxid below those of all commands. It is <see cref="Zxid.None"/> also for a tree from a snapshot.
    /// </summary>
    public Zxid Begin { get; }

    /// <summary>The replicated settings.</summary>
    public TreeSettings Settings => _state.Settings;

    /// <summary>The zxid of the last command; <see cref="Begin"/> before the first one.</summary>
    public Zxid LastZxid { get; private set; }

    /// <summary>
    /// The time of the last command in milliseconds since the Unix epoch. This is the clock of the tree.
    /// </summary>
    public long LastTimeMs { get; private set; }

    /// <summary>
    /// A checksum of all znodes and sessions. Two replicas with different digests after the same command have diverged.
    /// </summary>
    public UInt128 Digest => unchecked(_state.Store.Digest + _state.Sessions.Digest);

    /// <summary>The number of znodes, including the root and the reserved ones.</summary>
    public int ZnodeCount => _state.Store.Count;

    /// <summary>The number of ephemeral znodes.</summary>
    public int EphemeralCount => _state.Store.Ephemerals.Count;

    /// <summary>The size of the names and the data of all znodes in bytes.</summary>
    public long ContentBytes => _state.Store.ContentBytes;

    /// <summary>The number of sessions.</summary>
    public int SessionCount => _state.Sessions.Count;

    /// <summary>All sessions, in no particular order.</summary>
    public IEnumerable<SessionRecord> Sessions => _state.Sessions.All.Select(session => session.Record);

    /// <inheritdoc cref="Znodes.LookAhead" />
    internal LookAhead LookAhead => _state.Store.LookAhead;

    /// <inheritdoc cref="Znodes.CachedLookAhead" />
    internal CachedLookAhead CachedLookAhead => _state.Store.CachedLookAhead;

    /// <inheritdoc cref="CapturedRecords" />
    internal CapturedRecords Captured => _state.Store.Captured;

    /// <summary>Returns the way to look ahead that pays now; null if none does. Any thread may ask.</summary>
    internal ILookAhead? ChooseLookAhead() =>
        LookAhead.IsWorthwhile ? LookAhead : CachedLookAhead.IsWorthwhile ? CachedLookAhead : null;

    /// <summary>Sets <see cref="RecordSegments.Announce"/>.</summary>
    internal void AnnounceMemoryTo(Action<Span<byte>> announce) => _state.Store.Segments.Announce = announce;

    /// <summary>Finds a session. Returns false if it does not exist.</summary>
    public bool TryGetSession(SessionId id, [NotNullWhen(true)] out SessionRecord? session)
    {
        session = _state.Sessions.TryGet(id, out Session? found) ? found.Record : null;
        return session is not null;
    }

    /// <summary>
    /// Returns the greatest xid that a session has used for a write; 0 if there is none. A request without a greater
    /// xid is a retry.
    /// </summary>
    public int LastXidOf(SessionId id) => _state.Sessions.TryGet(id, out Session? found) ? found.LastXid : 0;

    internal bool HasEphemerals(SessionId id) => _state.Store.Ephemerals.HasAny(id.Value);

    /// <summary>Finds the answer to a write that the session has not acknowledged.</summary>
    internal bool TryFindAnswer(SessionId id, int xid, out Answer<Response> answer)
    {
        answer = default;
        return _state.Sessions.TryGet(id, out Session? found) && found.TryFindAnswer(xid, out answer);
    }

    /// <summary>
    /// Returns the approximate length of the answers to several reads, in bytes of ZooKeeper's protocol.
    /// </summary>
    internal long Measure(Identities caller, IReadOnlyList<IRequest> reads) => Reads.Measure(_state, caller, reads);

    /// <summary>
    /// Applies the next command. Invalid requests cause no exception: the answer has the error code, and the znodes
    /// stay as they are.
    /// </summary>
    /// <param name="command">The command. Its zxid must be greater than the last one, and its time must not be
    /// earlier.</param>
    /// <param name="changes">The list to which the changes are added, in their order.</param>
    /// <returns>The answer. A retry gets the kept answer with its original zxid.</returns>
    /// <exception cref="ArgumentException">The zxid or the time is not valid. This is a bug of the caller.</exception>
    public Answer<Response> Apply(in Command command, List<Change> changes)
    {
        ArgumentNullException.ThrowIfNull(changes);
        if (command.Zxid <= LastZxid || command.TimeMs < LastTimeMs)
            throw new ArgumentException(DescribeDisorder(command), nameof(command));

        LastZxid = command.Zxid;
        LastTimeMs = command.TimeMs;
        return _applier.Apply(command, changes);
    }

    /// <summary>Reads the current state. It allocates only the answer, and does not arm watches.</summary>
    /// <remarks>Data of more than 448 bytes is never copied. Shorter data may be.</remarks>
    /// <param name="session">The session, to list its ephemeral znodes.</param>
    /// <param name="caller">The identities of the client.</param>
    /// <param name="request">The read. <see cref="WhoAmIRequest"/> is not supported, because it concerns the
    /// connection.</param>
    /// <param name="answer">The answer; null with an error.</param>
    public ErrorCode Read<T, R>(SessionId session, Identities caller, in T request, out R? answer)
        where T : struct, IReadRequest<R>
        where R : Response
    {
        // Both sides of each comparison are constants when T is compiled. What remains is one call without boxing.
        ErrorCode code;
        Response? body;
        if (typeof(T) == typeof(GetDataRequest))
        {
            code = Reads.GetData(_state, caller, As<T, GetDataRequest>(request), out GetDataResponse? data);
            body = data;
        }
        else if (typeof(T) == typeof(ExistsRequest))
        {
            code = Reads.Exists(_state, caller, As<T, ExistsRequest>(request), out ExistsResponse? exists);
            body = exists;
        }
        else if (typeof(T) == typeof(GetChildrenRequest))
        {
            code = Reads.GetChildren(
                _state, caller, As<T, GetChildrenRequest>(request), out GetChildrenResponse? children);
            body = children;
        }
        else
        {
            code = ReadRarely(session, caller, request, out body);
        }

        answer = Unsafe.As<R>(body);
        return code;
    }

    /// <inheritdoc cref="Reads.TryGetData" />
    internal bool TryGetData(
        Identities caller, ReadOnlySpan<char> path, out ReadOnlyMemory<byte> data, out Stat stat) =>
        Reads.TryGetData(_state, caller, path, out data, out stat);

    /// <summary>
    /// Finds containers and znodes with a time to live that can be deleted, and adds the commands that delete them.
    /// </summary>
    /// <param name="nowMs">The time of the ensemble in milliseconds since the Unix epoch.</param>
    /// <param name="most">The largest number of commands to add.</param>
    /// <param name="into">The list to which the commands are added.</param>
    /// <returns>Whether all znodes have been examined once. The next call begins again.</returns>
    /// <remarks>
    /// One call examines at most 10,000 znodes, and the next call continues there. So a long list blocks nothing.
    /// </remarks>
    public bool CollectReapable(long nowMs, int most, List<IRequest> into)
    {
        ArgumentNullException.ThrowIfNull(into);
        for (int looked = 0; looked < MostReapableLookedAt && most > 0; looked++)
        {
            if (!_state.Store.Reapable.TryNext(out int slot))
                return true;

            Znode znode = _state.Store[slot];
            if (Reaping.IsEmptied(znode))
                into.Add(new DeleteIfStillEmptyRequest(_state.Store.PathOf(slot), znode.Stat.Cversion));
            else if (Reaping.IsExpired(znode, nowMs))
                into.Add(new DeleteIfExpiredRequest(_state.Store.PathOf(slot), new Zxid(znode.Mzxid)));
            else
                continue;
            most--;
        }

        return false;
    }

    /// <summary>
    /// Returns the same state as the beginning of another ensemble. Do not use this object after that.
    /// </summary>
    /// <param name="begin">A zxid below those of all further commands, and not below those of this tree.</param>
    /// <param name="latestMs">The present time. The time of this tree may be later, if a clock was once wrong.</param>
    /// <param name="serve">Returns the replica that serves the sessions of one of the old replicas.</param>
    internal ZnodeTree BeginAnew(Zxid begin, long latestMs, Func<byte, byte> serve)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(begin, LastZxid);
        foreach (Session session in _state.Sessions.All)
            _state.Sessions.Renew(session, session.Record with { Replica = serve(session.Record.Replica) });
        var tree = new ZnodeTree(_state, begin, Math.Min(LastTimeMs, latestMs));
        tree.SkipSessionIds();
        return tree;
    }

    /// <summary>
    /// Lets session ids go on from the zxid, with which an ensemble begins above all earlier ones. Clients remember the
    /// ids that those gave them, and would take the ephemeral znodes of other clients for their own.
    /// </summary>
    internal void SkipSessionIds() => _state.Sessions.SkipTo(LastZxid);

    /// <summary>
    /// Clears <c>/zookeeper/config</c> before another ensemble begins with this tree. It names the servers of the old
    /// ensemble, and clients would connect to them.
    /// </summary>
    internal void ForgetServers()
    {
        if (_state.Store.Walk(ReservedPaths.Config, out int slot) is not { DataLength: > 0 } config)
            return;
        _state.Store.Replace(slot, config.WithDataOnly([]));
        _state.Quotas.Charge(ReservedPaths.Config, -config.DataLength, znodes: 0);
    }

    /// <summary>
    /// Returns an image of the current state. A snapshot can be written from it while the tree changes.
    /// </summary>
    public TreeImage Capture() => new(this, _state);

    /// <summary>
    /// Takes the next warning about a write above a quota. Only the newest 64 warnings are kept. They are not part of
    /// the state.
    /// </summary>
    public bool TryTakeQuotaWarning(out QuotaWarning warning) => _state.Quotas.TryTakeWarning(out warning);

    /// <summary>
    /// Finds the warning about a write that a quota has refused, without taking it. Call it right after the write.
    /// </summary>
    internal bool TryFindQuotaRefusal(Zxid zxid, out QuotaWarning refusal) =>
        _state.Quotas.TryFindRefusal(zxid, out refusal);

    /// <summary>Whether a quota would refuse to create a znode, or to set its data.</summary>
    /// <param name="path">The znode.</param>
    /// <param name="bytes">The length of its data.</param>
    /// <param name="isNew">Whether it is to be created.</param>
    internal bool WouldExceedQuota(ZPath path, int bytes, bool isNew)
    {
        if (!_state.Quotas.MayRefuse)
            return false;
        int known = isNew ? 0 : _state.Store.Find(path, out _)?.DataLength ?? 0;
        return _state.Quotas.WouldRefuse(path.Value, bytes - known, isNew ? 1 : 0);
    }

    /// <inheritdoc cref="Creation.PredictPath" />
    internal ZPath PredictPath(in CreateRequest request) => Creation.PredictPath(_state, request);

    private string DescribeDisorder(in Command command) => command.Zxid <= LastZxid
        ? $"The zxid {command.Zxid} is not above {LastZxid}, the last one applied."
        : $"The time {command.TimeMs} ms is before {LastTimeMs} ms, that of the last command.";

    private ErrorCode ReadRarely<T>(SessionId session, Identities caller, in T request, out Response? body)
        where T : struct
    {
        ErrorCode code;
        if (typeof(T) == typeof(GetAclRequest))
        {
            code = Reads.GetAcl(_state, caller, As<T, GetAclRequest>(request), out GetAclResponse? acl);
            body = acl;
        }
        else if (typeof(T) == typeof(MultiReadRequest))
        {
            code = Reads.MultiRead(_state, caller, As<T, MultiReadRequest>(request), out MultiResponse? results);
            body = results;
        }
        else if (typeof(T) == typeof(GetEphemeralsRequest))
        {
            code = Reads.GetEphemerals(
                _state, session, As<T, GetEphemeralsRequest>(request), out GetEphemeralsResponse paths);
            body = paths;
        }
        else if (typeof(T) == typeof(GetAllChildrenNumberRequest))
        {
            code = Reads.CountAll(
                _state, caller, As<T, GetAllChildrenNumberRequest>(request), out GetAllChildrenNumberResponse? number);
            body = number;
        }
        else
        {
            code = ErrorCode.Unimplemented;
            body = null;
        }

        return code;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static ref readonly TTo As<TFrom, TTo>(in TFrom request) =>
        ref Unsafe.As<TFrom, TTo>(ref Unsafe.AsRef(in request));
}
