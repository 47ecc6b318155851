using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Coordination.Ensemble;
using Coordination.Raft;
using Coordination.Transports.Raft.Storage;
using Coordination.Tree.Commands;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>
/// The commands of a few entries, as the tree gets them. Most sets are a <see cref="ReusedSet"/>, so the commands are
/// valid only until <see cref="Clear"/>.
/// </summary>
/// <param name="cluster">The origin of the cluster.</param>
/// <param name="areReplayed">See <see cref="ReusedSet.IsReplayed"/>.</param>
internal sealed class DecodedCommands(ClusterOrigin cluster, bool areReplayed)
{
    private readonly CallerCodec _callers = new();
    private readonly List<LoggedCommand> _commands = [];
    private readonly List<ReusedSet> _sets = []; // One for each place in the commands.
    private long _timeMs;

    /// <summary>The time of the last command. No later one gets an earlier time.</summary>
    public required long TimeMs { get => _timeMs; set => _timeMs = value; }

    public ReadOnlySpan<LoggedCommand> All => CollectionsMarshal.AsSpan(_commands);

    /// <summary>Adds the command of an entry. Returns the time that its leader has given it.</summary>
    /// <param name="entry">An entry of the kind <see cref="EntryKind.Command"/>.</param>
    /// <param name="origin">See <see cref="LoggedCommand.Origin"/>.</param>
    /// <exception cref="StorageException">A later version wrote the entry.</exception>
    [MethodImpl(MethodImplOptions.AggressiveInlining)] // Its locals are then cleared once for all entries.
    public long Add(in Entry entry, object? origin)
    {
        if (_sets.Count == _commands.Count)
            _sets.Add(new ReusedSet { IsReplayed = areReplayed });
        Command command = CommandEntry.Read(entry, _callers, _sets[_commands.Count]);
        _commands.Add(new LoggedCommand(CommandEntry.Stamp(command, entry.Index, cluster, ref _timeMs), origin));
        return command.TimeMs;
    }

    /// <summary>Removes all commands, and all references to their entries.</summary>
    public void Clear()
    {
        foreach (ReusedSet set in CollectionsMarshal.AsSpan(_sets)[.._commands.Count])
            set.Data = default;
        _commands.Clear();
    }
}
