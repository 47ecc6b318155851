using Coordination.Testing;

namespace Coordination.Tests.Testing;

public sealed class SimulatedFileTests
{
    private const int Writes = 512;

    private static readonly byte[] Block = [.. Enumerable.Repeat((byte)7, 1_024)];

    [Fact]
    public void A_file_that_grows_is_not_copied_at_each_write()
    {
        long allocated = Allocations.Of(() => Grow(new SimulatedFile([])));

        // All copies together would have 256 times the length of the file.
        Assert.InRange(allocated, 1, 32 * Writes * Block.Length);
    }

    [Fact]
    public void A_file_that_has_grown_outlives_a_loss_of_power()
    {
        var file = new SimulatedFile([]);
        Grow(file);

        file.CutPower(new SeededRandom(1));

        Assert.Equal(Writes * Block.Length, file.Length);
        Assert.All(file.Bytes.Chunk(Block.Length), block => Assert.Equal(Block, block));
    }

    [Fact]
    public void What_was_cut_off_does_not_come_back()
    {
        var file = new SimulatedFile([]);
        Grow(file);

        file.Resize(1);
        file.Write(offset: 3, [8]);

        Assert.Equal(new byte[] { 7, 0, 0, 8 }, file.Bytes);
    }

    [Fact]
    public void After_a_failed_sync_a_file_is_synced_only_when_the_lost_bytes_are_written_again()
    {
        var file = new SimulatedFile([0, 0]);
        file.Write(offset: 0, [7]);

        file.FailSync();
        Assert.False(file.IsSynced);
        file.Write(offset: 1, [8]);
        file.Sync();
        Assert.False(file.IsSynced);
        file.Write(offset: 0, [7]);
        file.Sync();

        Assert.True(file.IsSynced);
    }

    private static void Grow(SimulatedFile file)
    {
        for (int i = 0; i < Writes; i++)
        {
            file.Write(file.Length, Block);
            file.Sync();
        }
    }
}
