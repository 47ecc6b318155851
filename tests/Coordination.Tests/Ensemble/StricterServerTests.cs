using Coordination.Ensemble;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Ensemble;

/// <summary>A client returns to a server that was restarted with stricter options.</summary>
public sealed class StricterServerTests
{
    [Fact]
    public void A_third_party_client_loses_only_the_watches_whose_paths_are_refused()
    {
        var ensemble = new EnsembleUnderTest(options => options.Limits.PathDepth = 8);
        ClientUnderTest client = ensemble.Connect(origin: new ConnectionOrigin { RemembersAnswers = false });

        client.Call(new SetWatchesRequest(Zxid.None, [], ["/1/2/3/4/5/6/7/8/9", "/a"], [], [], []));

        Assert.Equal(1, ensemble.Ensemble.WatchCount);
        ensemble.Connect().Create("/a");
        Assert.Equal(["1 BadArguments", "NodeCreated /a"], client.Sink.Told.TakeLast(2));
    }

    [Fact]
    public void Our_client_keeps_a_plain_connection_if_there_is_no_room_for_both_modes_of_a_path()
    {
        var ensemble = new EnsembleUnderTest(options => options.Limits.Watches = 1);
        ClientUnderTest client = ensemble.Connect(origin: new ConnectionOrigin { RemembersAnswers = false });
        client.Call(new AddWatchRequest("/a", AddWatchMode.PersistentRecursive));

        client.Call(new SetWatchesRequest(SetWatchesRequest.NothingMissed, [], [], [], ["/a"], ["/a"]));

        Assert.Equal("2 ThrottledOp", client.Sink.Told[^1]);
    }

    [Fact]
    public void A_repeated_write_that_lacks_an_identity_may_have_happened()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        ValueTask<ZPath> creating = scripted.Client.CreateAsync("/a");
        scripted.Reconnect();
        scripted.Accept();

        scripted.Server.AnswerLast<CreateRequest>(9, null, ErrorCode.SessionClosedRequireSaslAuth);

        Assert.Equal(ErrorCode.ConnectionLoss, scripted.Fails<OutcomeUnknownException, ZPath>(creating).Code);
    }
}
