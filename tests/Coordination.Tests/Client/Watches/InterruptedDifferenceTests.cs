using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Watches;

/// <summary>The server cannot replay events, and no connection lasts as long as a listing of the subtree.</summary>
public sealed class InterruptedDifferenceTests
{
    private static readonly Stat Changed = new() { Czxid = new Zxid(1), Mzxid = new Zxid(40) };

    private static readonly MultiResponse Listing =
        new([new OperationResult(OpCode.GetChildren, ErrorCode.Ok, new GetChildrenResponse([], Changed))]);

    [Fact]
    public void After_three_outdated_listings_a_stream_learns_that_its_subtree_has_changed()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        EventReader reader = WatchStreamTests.Armed(scripted, "/a", new WatchOptions { Recursive = true });
        MissEvents(scripted);

        for (int listing = 0; listing < 3; listing++)
        {
            MissEvents(scripted);
            scripted.Server.AnswerLast<MultiReadRequest>(50, Listing);
            Assert.Empty(reader.Read());
        }

        scripted.Server.AnswerLast<ExistsRequest>(50, new ExistsResponse(Changed));
        Assert.Contains(reader.Read(), static change => change is { Coalesced: true, Path.Value: "/a" });
    }

    private static void MissEvents(ScriptedClient scripted)
    {
        scripted.Reconnect();
        scripted.Accept();
        scripted.Server.AnswerLast<SetWatchesRequest>(50, new SetWatchesResponse(IsComplete: false));
        scripted.Clock.RunPosted();
    }
}
