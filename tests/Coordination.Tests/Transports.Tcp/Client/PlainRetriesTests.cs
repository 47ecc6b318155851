using Coordination.Transports.Tcp.Client;

namespace Coordination.Tests.Transports.Tcp.Client;

public sealed class PlainRetriesTests
{
    private readonly PlainRetries _retries = new();
    private readonly List<bool> _asked = [];

    [Fact]
    public async Task A_server_that_serves_nobody_is_asked_in_the_plain_form_ever_more_rarely()
    {
        for (int i = 0; i < 100; i++)
            Assert.False(await _retries.RunAsync(Ask(answers: false)));

        Assert.Equal(100, _asked.Count(isPlain => !isPlain));
        Assert.Equal(7, _asked.Count(isPlain => isPlain)); // After 1, 2, 4 … 64.
    }

    [Fact]
    public async Task A_server_that_has_answered_is_asked_in_the_plain_form_only_after_it_has_closed_for_long()
    {
        await _retries.RunAsync(Ask(answers: true));

        for (int i = 0; i < 64; i++)
            await _retries.RunAsync(Ask(answers: false));

        Assert.Equal(1 + 64, _asked.IndexOf(true));
    }

    private Func<bool, Task<bool>> Ask(bool answers) => isPlain =>
    {
        _asked.Add(isPlain);
        return Task.FromResult(answers);
    };
}
