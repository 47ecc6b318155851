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
    // A command that had to wait for a quorum has an old time too, and needs no warning.
    private const long MostBehindMs = 10 * 60_000;

    private readonly CallerCodec _callers = new();
    private readonly List<LoggedCommand> _commands = [];
    private readonly List<ReusedSet> _sets = []; // One for each place in the commands.
    private long _timeMs;
    private long _behindTerm;

    /// <summary>The time of the last command. No later one gets an earlier time.</summary>
    public required long TimeMs { get => _timeMs; set => _timeMs = value; }

    public ReadOnlySpan<LoggedCommand> All => CollectionsMarshal.AsSpan(_commands);

    /// <summary>Called with the lag, once for each term whose leader has a clock that is far behind.</summary>
    public Action<long, TimeSpan>? Behind { get; set; }

    /// <summary>Adds the commands of entries, and skips all other entries.</summary>
    /// <param name="entries">The entries.</param>
    /// <param name="own">See <see cref="CommittedRun.Own"/>.</param>
    /// <exception cref="StorageException">A later version wrote an entry.</exception>
    [MethodImpl(MethodImplOptions.NoInlining)] // The runtime then optimizes it by its many calls, not within a loop.
    public void Add(ReadOnlySpan<Entry> entries, ReadOnlySpan<Proposed> own = default)
    {
        while (_sets.Count < _commands.Count + entries.Length)
            _sets.Add(new ReusedSet { IsReplayed = areReplayed });
        for (int i = 0; i < entries.Length; i++)
        {
            ref readonly Entry entry = ref entries[i];
            if (entry.Kind != EntryKind.Command)
                continue;
            Command command = CommandEntry.Read(entry, _callers, _sets[_commands.Count]);
            if (_timeMs - command.TimeMs > MostBehindMs && _behindTerm != entry.Term)
                TellBehind(entry.Term, command.TimeMs);
            object? origin = own.IsEmpty ? null : own[i].Origin;
            _commands.Add(new LoggedCommand(CommandEntry.Stamp(command, entry.Index, cluster, ref _timeMs), origin));
        }
    }

    /// <summary>Removes all commands, and all references to their entries.</summary>
    public void Clear()
    {
        foreach (ReusedSet set in CollectionsMarshal.AsSpan(_sets)[.._commands.Count])
            set.Data = default;
        _commands.Clear();
    }

    private void TellBehind(long term, long timeMs)
    {
        _behindTerm = term;
        Behind?.Invoke(term, TimeSpan.FromMilliseconds(_timeMs - timeMs));
    }
}
