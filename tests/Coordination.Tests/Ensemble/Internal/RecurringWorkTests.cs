using Coordination.Ensemble;
using Coordination.Ensemble.Internal;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Ensemble.Internal;

public sealed class RecurringWorkTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly FakeTimeProvider _time = new();
    private readonly RecordingLogger _logger = new();

    [Fact]
    public async Task A_run_that_fails_is_logged_and_the_next_one_takes_place()
    {
        int runs = 0;
        await using var work = new RecurringWork("count", _time, Second, _logger, () =>
        {
            if (++runs < 15)
                throw new InvalidOperationException("A fault.");
        });

        for (int i = 0; i < 20; i++)
            _time.Advance(Second);

        Assert.Equal(20, runs);
        Assert.Equal(
            [
                "The work 'count' failed and will be tried again; 0 earlier failures were not logged.",
                "The work 'count' failed and will be tried again; 9 earlier failures were not logged.",
            ],
            _logger.Lines.Where(line => line.Id == EventIds.WorkFailed).Select(line => line.Text));
    }

    [Fact]
    public async Task On_real_time_disposing_waits_for_a_run_that_has_begun()
    {
        var begun = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var mayEnd = new ManualResetEventSlim();
        var work = new RecurringWork("wait", TimeProvider.System, TimeSpan.FromMilliseconds(1), _logger, () =>
        {
            begun.SetResult();
            mayEnd.Wait();
        });
        await begun.Task;

        ValueTask disposing = work.DisposeAsync();

        Assert.False(disposing.IsCompleted);
        mayEnd.Set();
        await disposing;
        Assert.Empty(_logger.Lines); // A second run would have failed.
    }

    [Fact]
    public async Task A_run_that_falls_due_while_another_is_at_work_is_left_out()
    {
        int runs = 0;
        await using var work = new RecurringWork("count", _time, Second, _logger, () =>
        {
            if (++runs == 1)
                _time.Advance(Second);
        });

        _time.Advance(Second);
        _time.Advance(Second);

        Assert.Equal(2, runs);
    }
}
