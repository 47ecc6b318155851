using Coordination.Recipes.Diagnostics;
using Coordination.Tests.Client.Scripted;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Transports.Tcp.Server;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Recipes;

public sealed class NonBlockingLoggerTests
{
    [Fact]
    public async Task A_flush_ends_when_all_lines_are_written_in_order()
    {
        using var log = new RecordingLogger();
        var logger = new NonBlockingLogger(log, TimeProvider.System);

        for (int id = 0; id < 100; id++)
            Write(logger, id);
        await logger.FlushAsync();

        Assert.Equal(Enumerable.Range(0, 100), log.Lines.Select(static line => line.Id));
    }

    [Fact]
    public async Task A_flush_gives_up_on_a_logger_that_blocks_although_the_clock_stands_still()
    {
        using var log = new HeldLogger(1);
        var logger = new NonBlockingLogger(log, new FakeTimeProvider());

        Write(logger, 1);

        await logger.FlushAsync().AsTask().WaitAsync(TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task A_line_keeps_the_scope_of_its_caller()
    {
        var scope = new AsyncLocal<string> { Value = "order 7" };
        string? seen = null;
        using var log = new RecordingLogger { Told = _ => seen = scope.Value };
        var logger = new NonBlockingLogger(log, TimeProvider.System);

        Write(logger, 1);
        await logger.FlushAsync();

        Assert.Equal("order 7", seen);
    }

    [Fact]
    public void A_simulation_writes_at_once_and_waits_for_nothing()
    {
        int writer = 0;
        using var log = new RecordingLogger { Told = _ => writer = Environment.CurrentManagedThreadId };
        var logger = new NonBlockingLogger(log, new ManualClock());

        Write(logger, 1);

        Assert.Equal(Environment.CurrentManagedThreadId, writer);
        Assert.True(logger.FlushAsync().AsTask().IsCompletedSuccessfully);
    }

    private static void Write(NonBlockingLogger logger, int id) =>
        logger.Log(LogLevel.Information, id, "A line.", null, static (text, _) => text);
}
