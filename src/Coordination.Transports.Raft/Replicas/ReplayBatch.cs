using System.Runtime.InteropServices;
using Coordination.Ensemble;
using Coordination.Ensemble.Requests;
using Coordination.Raft;
using Coordination.Tree;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// Decoded commands of a <see cref="TreeReplay"/> that wait for the tree. The batch has its own copy of their payloads,
/// so the log can be read on while another thread applies them.
/// </summary>
internal sealed class ReplayBatch
{
    /// <summary>The most commands of a batch. A thread wakes far faster than it applies them.</summary>
    public const int MostCommands = 8_192;

    // The tree looks ahead for this many commands together.
    private const int MostAtOnce = 64;

    private readonly CallerCodec _callers = new();
    private readonly List<LoggedCommand> _commands = [];
    private readonly List<ReplayedSet> _sets = [new()];
    private byte[] _payloads = [];
    private int _payloadBytes;
    private int _usedSets;

    public bool IsFull => _commands.Count == MostCommands || _payloadBytes >= DecodingBatch.EndBytes;

    /// <summary>Adds the command of an entry. The other parameters are those of <c>CommandEntry.Stamp</c>.</summary>
    /// <exception cref="Storage.StorageException">A later version wrote the entry.</exception>
    public void Add(in Entry entry, in ClusterOrigin cluster, ref long timeMs)
    {
        ReplayedSet set = _sets[_usedSets];
        var own = new Entry(entry.Index, entry.Term, entry.Kind, Copy(entry.Payload.Span));
        Command command = CommandEntry.Read(own, _callers, out _, set);
        _commands.Add(new(CommandEntry.Stamp(command, entry.Index, cluster, ref timeMs), null));
        if (command.Body == set)
            _usedSets++;
        if (_usedSets == _sets.Count)
            _sets.Add(new ReplayedSet());
    }

    /// <summary>Applies the commands, and returns this batch, which is empty then.</summary>
    public ReplayBatch ApplyTo(ZnodeTree tree)
    {
        List<Change> changes = [];
        for (ReadOnlySpan<LoggedCommand> rest = CollectionsMarshal.AsSpan(_commands); !rest.IsEmpty;)
        {
            ReadOnlySpan<LoggedCommand> commands = rest[..Math.Min(MostAtOnce, rest.Length)];
            Apply(tree, commands, changes);
            rest = rest[commands.Length..];
        }

        _commands.Clear();
        (_payloadBytes, _usedSets) = (0, 0);
        return this;
    }

    private static void Apply(ZnodeTree tree, ReadOnlySpan<LoggedCommand> commands, List<Change> changes)
    {
        ComingRequests.Tell(tree, commands);
        foreach (ref readonly LoggedCommand logged in commands)
        {
            tree.Apply(logged.Command, changes);
            changes.Clear(); // The end of one session can have very many.
        }
    }

    private ReadOnlyMemory<byte> Copy(ReadOnlySpan<byte> payload)
    {
        // Earlier commands keep the earlier array.
        int end = _payloadBytes + payload.Length;
        if (end > _payloads.Length)
            _payloads = new byte[end + Math.Min(end, DecodingBatch.EndBytes)];
        payload.CopyTo(_payloads.AsSpan(_payloadBytes));
        _payloadBytes = end;
        return new ReadOnlyMemory<byte>(_payloads, end - payload.Length, payload.Length);
    }
}
