using Coordination.Recipes.Internal;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Recipes;

public sealed class FarewellTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly TaskCompletionSource _told = new();

    [Fact]
    public void Who_is_answered_is_waited_for()
    {
        Task farewell = Farewell.WaitAsync(_told.Task, _clock, TestContext.Current.CancellationToken);
        Assert.False(farewell.IsCompleted);

        _told.SetResult();

        Assert.True(farewell.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task Who_is_not_answered_goes_all_the_same()
    {
        Task farewell = Farewell.WaitAsync(_told.Task, _clock, TestContext.Current.CancellationToken);

        _clock.Advance(TimeSpan.FromSeconds(1));

        await farewell;
        Assert.False(_told.Task.IsCompleted);
    }
}
