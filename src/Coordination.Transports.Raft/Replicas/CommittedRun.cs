using Coordination.Raft;

namespace Coordination.Transports.Raft.Replicas;

/// <summary>Committed entries that follow each other, with the commands that this replica waits for.</summary>
/// <param name="Entries">The entries.</param>
/// <param name="Own">
/// One element for each entry: its command from <see cref="OwnCommands"/>, or else the default value. Empty if no entry
/// has such a command.
/// </param>
internal readonly record struct CommittedRun(ReadOnlyMemory<Entry> Entries, ReadOnlyMemory<Proposed> Own)
{
    public int Length => Entries.Length;

    public CommittedRun Slice(int start, int length) =>
        new(Entries.Slice(start, length), Own.IsEmpty ? default : Own.Slice(start, length));
}
