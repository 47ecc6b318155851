using Coordination.Requests;
using Coordination.Tests.Client.Scripted;

namespace Coordination.Tests.Client.Calls;

/// <summary>No server remembers the answer to a change of members.</summary>
public sealed class RepeatedReconfigTests
{
    private static readonly ReconfigRequest Change = new(null, "1", null, 7);

    [Theory, InlineData(ErrorCode.BadVersion), InlineData(ErrorCode.BadArguments)]
    [InlineData(ErrorCode.ReconfigDisabled), InlineData(ErrorCode.NoAuth)]
    public void A_refusal_after_a_lost_answer_does_not_say_that_nothing_happened(ErrorCode code)
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        ValueTask<ZNode> changing = scripted.Client.ReconfigAsync(Change);
        scripted.Reconnect();
        scripted.Accept();

        scripted.Server.AnswerLast<ReconfigRequest>(9, null, code);

        OutcomeUnknownException unknown = scripted.Fails<OutcomeUnknownException, ZNode>(changing);
        Assert.Contains($"refused with {code}", unknown.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_refusal_of_the_first_attempt_says_so()
    {
        ScriptedClient scripted = ScriptedClient.Connected();
        ValueTask<ZNode> changing = scripted.Client.ReconfigAsync(Change);

        scripted.Server.AnswerLast<ReconfigRequest>(9, null, ErrorCode.BadVersion);

        Assert.Equal(ErrorCode.BadVersion, scripted.Fails<RequestRejectedException, ZNode>(changing).Code);
    }
}
