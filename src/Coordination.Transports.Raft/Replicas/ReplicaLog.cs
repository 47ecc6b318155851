using Coordination.Ensemble;
using Coordination.Tree.Commands;
using Coordination.Work;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>The command log of a replica's ensemble. It passes the commands to Raft, which orders them.</summary>
/// <param name="replica">The replica's number.</param>
/// <param name="firstNumber">See <see cref="EntryOrigin"/>.</param>
/// <param name="time">The clock for the time of commands.</param>
/// <param name="isAlone">Whether there are no other replicas.</param>
/// <param name="mostBytes">The limit for the pending commands, in bytes.</param>
internal sealed class ReplicaLog(byte replica, long firstNumber, TimeProvider time, bool isAlone, long mostBytes)
    : IForgetfulLog, IGatheringLog
{
    // The limits for the pending commands of all clients together. Each client has a far lower limit of its own.
    public const long DefaultBytes = 256 << 20;
    private const int MostCommands = 200_000;

    // About the memory of a small pending command, with the places at which its answer is awaited.
    private const int BytesPerCommand = 384;

    private readonly long _mostCommands = Math.Min(MostCommands, mostBytes / BytesPerCommand);

    // On virtual time the simulator decides when a woken actor runs.
    private readonly bool _hasThreads = WorkScheduler.For(time) == WorkScheduler.ThreadPool;
    private readonly PayloadBuffer _payloads = new();
    private readonly ThreadChoice _thread = new();
    private volatile bool _leads;
    private long _number = firstNumber;

    // The totals of all commands so far. The ensemble counts those that begin, and the applier those that end.
    private long _begun;
    private long _begunBytes;
    private long _ended;
    private long _endedBytes;

    /// <summary>The number of the newest command or sync, before any <see cref="Proposed.Renumber"/>.</summary>
    public long LastNumber => Volatile.Read(ref _number);

    /// <summary>Set before the ensemble serves clients.</summary>
    public CoreActor? Core { get; set; }

    /// <summary>
    /// Whether this replica leads. A leader keeps commands in memory for the other members until there is a snapshot. A
    /// follower keeps its own commands only until the leader has sent them back.
    /// </summary>
    public bool Leads
    {
        set => _leads = value;
    }

    public CommandClock Clock { get; } = new(time);

    public bool OrdersAtOnce => false;

    /// <summary>Whether anything counts against the limits for pending commands.</summary>
    public bool HasPending => _begun != Volatile.Read(ref _ended) || _begunBytes != Volatile.Read(ref _endedBytes);

    public bool IsBusy => _begun - Volatile.Read(ref _ended) >= _mostCommands
        || _begunBytes - Volatile.Read(ref _endedBytes) >= mostBytes;

    // Such a command is small, and overtakes the writes that fill the log: see DeferredWrites.
    bool ICommandLog.HasReserve => _begun - Volatile.Read(ref _ended) < 2 * _mostCommands
        && _begunBytes - Volatile.Read(ref _endedBytes) < mostBytes + (mostBytes / 4);

    bool ICommandLog.HoldsUpAll => isAlone || Core is { Stall.HoldsUpAll: true };

    bool ICommandLog.BarsMoves => Core is { Stall.BarsMoves: true };

    public bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs)
    {
        (zxid, timeMs) = (default, 0);
        Memory<byte> payload =
            _payloads.Write(new EntryOrigin(replica, _number + 1), command, stays: _leads && !isAlone);
        CommandEntry.SetTime(payload.Span, Clock.NowMs); // Cheaper than a copy of the command with that time.
        var proposed = new Proposed(++_number, origin, payload);
        _thread.OnCommand();
        Core?.Post(new CoreMessage(null, proposed));
        (_begun, _begunBytes) = (_begun + 1, _begunBytes + payload.Length); // Last: the heap may be full.
        return false;
    }

    public bool TrySync(object origin)
    {
        Core?.Post(new CoreMessage(null, new Proposed(++_number, origin, default)));
        return false;
    }

    public bool HasGathered => ActorThread.HasWoken;

    public bool TryGather() => _hasThreads && ActorThread.TryGather();

    public void HandOn() => ActorThread.HandOn();

    // While the disk works, the log's writer is awake already. If the core runs here, no thread has to be woken.
    public void EndGathering() => ActorThread.EndGathering(quick: Core);

    /// <summary>
    /// Returns the thread on which the core and the applier should run now; null for any. A member of a cluster has
    /// none: its heartbeats must not wait for clients, and it also applies the commands of others.
    /// </summary>
    public IWorkScheduler? FindPreferred() => isAlone
        ? _thread.For(_begun - Volatile.Read(ref _ended), _begunBytes - Volatile.Read(ref _endedBytes))
        : null;

    /// <summary>Notes that commands are over, whatever their outcome. Only the applier calls this.</summary>
    public void Leave(int commands, long bytes)
    {
        Volatile.Write(ref _ended, _ended + commands);
        Volatile.Write(ref _endedBytes, _endedBytes + bytes);
    }
}
