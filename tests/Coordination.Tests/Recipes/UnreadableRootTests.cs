using Coordination.Recipes.Locks;
using Coordination.Recipes.WaitingLine;
using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Recipes;

/// <summary>An operator gives an application its own znode, and no permission to read the root.</summary>
public sealed class UnreadableRootTests
{
    [Fact]
    public void A_lock_that_is_wanted_before_the_first_session_contends()
    {
        var scripted = new ScriptedClient();
        ValueTask<LockLease> acquiring = scripted.Client.Lock("/app/lock").AcquireAsync();
        scripted.Accept();

        scripted.Server.AnswerLast<ExistsRequest>(1, null, ErrorCode.NoAuth);
        scripted.Clock.RunPosted();

        Assert.False(acquiring.IsCompleted);
        Assert.Contains(scripted.Server.Sent, sent => sent.Body is CreateRequest or MultiRequest);
    }

    [Fact]
    public void The_root_counts_as_existing()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        ValueTask ensuring = ContainerParent.EnsureAsync(scripted.Client, ZPath.Root, CancellationToken.None);

        scripted.Server.AnswerLast<ExistsRequest>(1, null, ErrorCode.NoAuth);
        scripted.Clock.RunPosted();

        Assert.True(ensuring.IsCompletedSuccessfully);
    }
}
