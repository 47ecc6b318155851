using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Tests.Client;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes.Counters;

public sealed class WriterLineTests
{
    private static readonly ZPath Path = "/counter";

    private readonly InMemoryClient _world = new();

    [Theory, InlineData(true, 2), InlineData(false, 1)]
    public void Only_the_last_writer_tries_to_delete_the_line(bool isLast, int deletions)
    {
        var counts = new CountingTransport(_world.Ensemble.Transport);
        CoordinationClient client = _world.ConnectOver(counts);
        var line = new WriterLine(client, Path);
        Contender? place = _world.Finish(line.StandAsync(default)).Place;
        Assert.NotNull(place);
        if (!isLast)
            _ = line.StandAsync(default).AsTask();
        _world.Clock.RunPosted();
        int before = counts.Deletions;

        line.Leave(place);
        _world.Clock.RunPosted();

        Assert.Equal(deletions, counts.Deletions - before);
        Assert.Equal(isLast, _world.Finish(client.ExistsAsync(Path / WriterLine.Name)) is null);
    }
}
