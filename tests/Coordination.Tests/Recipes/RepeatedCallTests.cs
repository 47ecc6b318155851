using Coordination.Recipes.Internal;
using Coordination.Recipes.WaitingLine;
using Coordination.Tests.Client;

namespace Coordination.Tests.Recipes;

public sealed class RepeatedCallTests
{
    private readonly InMemoryClient _world = new();
    private readonly CoordinationClient _client;
    private int _callCount;

    public RepeatedCallTests() => _client = _world.Connect();

    [Theory]
    [InlineData(ErrorCode.ConnectionLoss)]
    [InlineData(ErrorCode.SessionExpired)]
    public void A_call_without_an_answer_is_made_again(ErrorCode lost)
    {
        ValueTask<int> call = RepeatedCall.AcrossSessionsAsync(
            _client, _ => FailOnceAsync(lost), TestContext.Current.CancellationToken);

        Assert.Equal(2, _world.Finish(call));
    }

    [Fact]
    public void A_server_that_cannot_answer_now_is_asked_again_after_a_pause()
    {
        ValueTask<int> call = RepeatedCall.UntilAnsweredAsync(
            _client, _ => FailOnceAsync(ErrorCode.ThrottledOp), PassingRefusal.Is,
            TestContext.Current.CancellationToken);
        _world.Clock.RunPosted();
        int callCount = _callCount;

        _world.Clock.PassMs(500);

        Assert.Equal(1, callCount);
        Assert.Equal(2, _world.Finish(call));
    }

    [Fact]
    public void Every_other_refusal_is_thrown()
    {
        ValueTask<int> call = RepeatedCall.AcrossSessionsAsync(
            _client, _ => FailOnceAsync(ErrorCode.ThrottledOp), TestContext.Current.CancellationToken);

        Assert.Equal(ErrorCode.ThrottledOp, _world.Rejects(call).Code);
    }

    [Fact]
    public void A_server_that_fails_is_not_asked_again()
    {
        ValueTask<int> call = RepeatedCall.UntilAnsweredAsync(
            _client, _ => FailOnceAsync(ErrorCode.SystemError), PassingRefusal.Is,
            TestContext.Current.CancellationToken);

        Assert.IsType<OutcomeUnknownException>(_world.Fails(new ValueTask(call.AsTask())));
        Assert.Equal(1, _callCount);
    }

    [Fact]
    public void A_write_outlasts_the_failure_of_a_server_only_if_its_caller_asks_for_that()
    {
        CancellationToken token = TestContext.Current.CancellationToken;
        ValueTask<int> plain = RepeatedCall.WriteAsync(
            _client, _ => FailOnceAsync(ErrorCode.SystemError), PassingRefusal.Is, token);
        Assert.IsType<OutcomeUnknownException>(_world.Fails(new ValueTask(plain.AsTask())));
        _callCount = 0;

        ValueTask<int> patient = RepeatedCall.WriteDespiteFailuresAsync(
            _client, _ => FailOnceAsync(ErrorCode.SystemError), PassingRefusal.Is, token);
        _world.Clock.RunPosted();
        Assert.Equal(1, _callCount);
        _world.Clock.PassMs(500);

        Assert.Equal(2, _world.Finish(patient));
    }

    private ValueTask<int> FailOnceAsync(ErrorCode failure) =>
        ++_callCount == 1 ? throw CoordinationException.For(failure) : new ValueTask<int>(_callCount);
}
