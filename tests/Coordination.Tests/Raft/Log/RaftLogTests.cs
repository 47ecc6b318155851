using Coordination.Raft;
using Coordination.Raft.Log;

namespace Coordination.Tests.Raft.Log;

public sealed class RaftLogTests
{
    /// <summary>Entries of any length stay in memory for members that were away: so their bytes have a limit.</summary>
    [Theory]
    [InlineData(10, 1_000_000, 90)]
    [InlineData(1_000, 1_000_000, 0)]
    [InlineData(1_000, 3_500, 97)]
    [InlineData(1_000, 3_120, 97)]
    [InlineData(1_000, 3_119, 98)]
    [InlineData(1_000, 0, 100)]
    public void It_keeps_so_many_entries_behind_a_snapshot_and_so_many_bytes(int entries, long bytes, long from)
    {
        Entry[] all =
        [
            .. Enumerable.Range(1, 100).Select(index => new Entry(index, 1, EntryKind.Command, new byte[1_000])),
        ];
        var log = new RaftLog(default, all);

        Assert.Equal(from, log.FindKept(last: 100, entries, bytes));
    }
}
