using Coordination.Raft;
using Coordination.Raft.Log;
using Coordination.Tests.Tree;

namespace Coordination.Tests.Raft.Log;

public sealed class EntryChunksTests
{
    private const int Chunk = EntryChunks.ChunkLength;

    private static readonly byte[] Payloads = new byte[997];

    private long _made;

    [Fact]
    public void It_acts_as_a_list_and_no_change_shows_in_a_slice_or_a_clone() => Cases.ForAll(50, (int seed) =>
    {
        var random = new Random(seed);
        List<long> model = [.. Enumerable.Range(0, Draw(random, 2 * Chunk)).Select(_ => ++_made)];
        var chunks = new EntryChunks([.. model.Select(EntryOf)]);
        var slices = new List<(ReadOnlyMemory<Entry> Slice, long[] Indexes)>();
        for (int step = 0; step < 40; step++)
        {
            if (random.Next(5) == 0)
            {
                EntryChunks clone = chunks.Clone();
                (chunks, clone) = random.Next(2) == 0 ? (chunks, clone) : (clone, chunks);
                List<long> other = [.. model];
                Change(clone, other, random);
                slices.Add((clone.Slice(0, clone.Count), [.. other]));
            }

            Change(chunks, model, random);
            int at = Draw(random, model.Count);
            int count = random.Next(2) == 0 ? chunks.CountTogether(at) : Draw(random, model.Count - at);
            slices.Add((chunks.Slice(at, count), [.. model[at..(at + count)]]));
            Assert.Equal(model[at..(at + count)].Sum(index => index % Payloads.Length), chunks.PayloadOf(at, count));
            Assert.True(model.SequenceEqual(Enumerable.Range(0, chunks.Count).Select(i => chunks[i].Index)));
        }

        Assert.DoesNotContain(slices, kept => !kept.Slice.ToArray().Select(e => e.Index).SequenceEqual(kept.Indexes));
    });

    [Fact]
    public void No_change_of_a_long_list_copies_more_than_a_chunk()
    {
        var chunks = new EntryChunks();
        for (int i = 0; i < 100 * Chunk; i++)
            chunks.Add(default);

        long allocated = Allocations.Once(() =>
        {
            chunks.RemoveFirst(10);
            chunks.KeepFirst(99 * Chunk);
            chunks.Add(default);
        });

        Assert.InRange(allocated, 0, 2 * 85_000);
    }

    private static Entry EntryOf(long index) =>
        new(index, 1, EntryKind.Command, Payloads.AsMemory(0, (int)(index % Payloads.Length)));

    // Often at the border of a chunk, or beside it.
    private static int Draw(Random random, int most) => Math.Clamp(
        random.Next(4) switch
        {
            0 => (Chunk * random.Next(3)) + random.Next(-1, 2),
            1 => most - random.Next(2),
            _ => random.Next(most + 1),
        },
        0,
        most);

    private void Change(EntryChunks chunks, List<long> model, Random random)
    {
        int count = Draw(random, model.Count);
        switch (random.Next(4))
        {
            case 0:
                chunks.KeepFirst(count);
                model.RemoveRange(count, model.Count - count);
                break;
            case 1:
                chunks.RemoveFirst(count);
                model.RemoveRange(0, count);
                break;
            default:
                for (int left = Draw(random, 2 * Chunk); left > 0; left--)
                {
                    chunks.Add(EntryOf(++_made));
                    model.Add(_made);
                }

                break;
        }
    }
}
