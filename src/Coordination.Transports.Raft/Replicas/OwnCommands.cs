using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The uncommitted commands of this replica's clients, in the order of their arrival. They are handed to one leader, in
/// this order and without a gap. When the first entry of a new leader's term is committed, every earlier command is
/// either committed or never will be. The uncommitted ones are then handed to the new leader. So each command happens
/// once (RAFT.md §6.4), or at most once if its connection is closed.
/// </summary>
internal sealed class OwnCommands
{
    private const int LeastCompacted = 1_024;

    private readonly List<Proposed> _line = [];
    private int _first;
    private int _next;
    private long _handedOn; // The uncommitted bytes that a leader has.
    private long _lastHandedOn = long.MinValue; // The number of the last command that any leader has got.
    private long _lastRepeated = long.MinValue; // The number of the last command that is repeated.
    private long _committedSince; // The bytes that were committed since the repetition began.

    /// <summary>Whether a leader has uncommitted commands.</summary>
    public bool HasHandedOn => _next > _first;

    /// <summary>The bytes of all commands.</summary>
    public long Bytes { get; private set; }

    public void Add(in Proposed command)
    {
        _line.Add(command);
        Bytes += command.Payload.Length;
    }

    /// <summary>Takes the next commands that no leader has. If there are any, it takes at least one.</summary>
    /// <param name="mostBytes">The size at which to stop, in bytes.</param>
    /// <param name="mostHandedOn">The uncommitted bytes of a leader at which nothing more is taken.</param>
    /// <returns>The commands; empty if there are none, or if the leader has enough.</returns>
    public ReadOnlyMemory<Proposal> Take(long mostBytes, long mostHandedOn = long.MaxValue)
    {
        bool repeatsEnough = HasHandedOn && _handedOn > _committedSince && _line[_first].Number <= _lastRepeated;
        if (_next == _line.Count || _handedOn >= mostHandedOn || repeatsEnough)
            return default;
        int end = _next;
        long bytes = 0;
        for (; end < _line.Count && bytes < mostBytes; end++)
            bytes += _line[end].Payload.Length;
        _handedOn += bytes;
        var taken = new Proposal[end - _next];
        for (int i = 0; _next < end; _next++)
            taken[i++] = new Proposal(_line[_next].Number, EntryKind.Command, _line[_next].Payload);
        _lastHandedOn = Math.Max(_lastHandedOn, taken[^1].Token);
        return taken;
    }

    /// <summary>Notes that no leader has any of the commands.</summary>
    public void TakeBackAll() => (_next, _handedOn, _lastRepeated) = (_first, 0, long.MinValue);

    /// <summary>
    /// Notes that the leader may lack any of the commands. The earlier copies may also still wait for a slow link. So
    /// one message is taken again at first, and then as many bytes more as have been committed since.
    /// </summary>
    public void Repeat() => (_next, _handedOn, _committedSince, _lastRepeated) = (_first, 0, 0, _lastHandedOn);

    /// <summary>
    /// Removes the commands of closed connections that wait to be taken: see <see cref="Proposed.TryAbandon"/>. A
    /// leader may have the first of them from an earlier attempt. So a connection loses only its last writes.
    /// </summary>
    public ApplierMessage.Dropped DropAbandoned()
    {
        (int count, long bytes, int kept) = (_line.Count, Bytes, _next);
        for (int i = _next; i < count; i++)
        {
            if (_line[i].TryAbandon())
                Bytes -= _line[i].Payload.Length;
            else
                _line[kept++] = _line[i];
        }

        _line.RemoveRange(kept, count - kept);
        return new(count - kept, bytes - Bytes);
    }

    /// <summary>Removes all commands, including those that a leader has.</summary>
    public ApplierMessage.Dropped DropAll()
    {
        var all = new ApplierMessage.Dropped(_line.Count - _first, Bytes);
        _line.Clear();
        (_first, Bytes) = (0, 0);
        TakeBackAll();
        return all;
    }

    /// <summary>
    /// Notes that a command of this replica is committed. It is the oldest one, an abandoned one, or one from before
    /// the start of the replica.
    /// </summary>
    /// <returns>The command if it is the oldest one; otherwise the default value.</returns>
    public Proposed OnCommitted(long number)
    {
        if (_first == _line.Count || _line[_first].Number != number)
            return default;

        Proposed command = _line[_first];
        Bytes -= command.Payload.Length;
        _committedSince += command.Payload.Length;
        if (HasHandedOn)
            _handedOn -= command.Payload.Length;
        _line[_first++] = default; // Frees the payload before the list is compacted.
        _next = Math.Max(_next, _first);
        if (_first >= LeastCompacted && _first >= _line.Count / 2)
        {
            _line.RemoveRange(0, _first);
            (_next, _first) = (_next - _first, 0);
        }

        return command;
    }
}
