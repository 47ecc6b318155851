using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Coordination.Recipes.Queues;
using static Coordination.Tests.Samples.Commands.RecipeEvents;

namespace Coordination.Tests.Samples.Commands;

/// <summary><c>queue put</c>, <c>queue take</c> and <c>queue requeue</c>.</summary>
public sealed class QueueCommandTests : CommandTests
{
    [Fact]
    public async Task Lines_are_put_into_a_queue_and_taken_out_of_it()
    {
        SampleRun put = await TypeAsync("a\nb\n", "queue", "put", "--path", "/queue");
        SampleRun first = await TypeAsync(
            "first\n", "queue", "put", "--path", "/queue", "--priority", "-1", "--delay-ms", "1");
        SampleRun taken = await RunAsync("queue", "take", "--path", "/queue", "--count", "3", "--work-ms", "1");

        Assert.Equal((0, 0, 0, ""), (put.ExitCode, first.ExitCode, taken.ExitCode, taken.Errors));
        Assert.Equal(["ready", "put", "put"], Events(put).Select(Name));
        Assert.Equal(["ready", "taken", "done", "taken", "done", "taken", "done"], Events(taken).Select(Name));
        Assert.Equal(["first", "first", "a", "a", "b", "b"], Events(taken).Skip(1).Select(Item));
        Assert.All(Events(taken).Where(line => Name(line) == "taken"), line => Assert.Equal(1, Attempt(line)));
    }

    [Fact]
    public async Task No_item_is_completed_when_nobody_reads_the_output()
    {
        TestScale.SkipIfQuick();
        Process taker = Start("queue", "take", "--path", "/queue");
        await EventAsync(taker, "ready");
        taker.StandardOutput.Close();

        await TypeAsync("a\n", "queue", "put", "--path", "/queue");
        await ExitAsync(taker);
        SampleRun next = await RunAsync("queue", "take", "--path", "/queue", "--count", "1");

        Assert.Equal(1, taker.ExitCode);
        Assert.Equal(["a", "a"], Events(next).Skip(1).Select(Item));
    }

    [Fact]
    public async Task A_line_that_is_not_UTF8_is_refused()
    {
        Process putter = Start("queue", "put", "--path", "/queue");

        await putter.StandardInput.BaseStream.WriteAsync(Encoding.Latin1.GetBytes("café\n"));
        putter.StandardInput.Close();

        Assert.DoesNotContain("put", (await RestAsync(putter)).Select(Name));
        Assert.StartsWith("The input is not UTF-8.", await PatientlyAsync(putter.StandardError.ReadToEndAsync));
    }

    [Fact]
    public async Task What_a_killed_process_had_is_given_out_again()
    {
        TestScale.SkipIfQuick();
        await TypeAsync("a\n", "queue", "put", "--path", "/queue");
        Process killed =
            Start("queue", "take", "--path", "/queue", "--work-ms", "600000", "--session-ms", "10000");
        Assert.Equal(1, Attempt(await EventAsync(killed, "taken")));
        Process next = Start("queue", "take", "--path", "/queue", "--count", "1");
        Assert.Equal("ready", Name(await EventAsync(next)));

        killed.Kill();

        // On a machine that stands still it may have lost the item, and got it again, before.
        int had = 1 + (await RestAsync(killed)).Count(line => Name(line) == "taken");
        JsonElement again = await EventAsync(next);
        Assert.Equal(("taken", "a", had + 1), (Name(again), Item(again), Attempt(again)));
        Assert.Equal(("done", "a"), Kind(await EventAsync(next)));
        await ExitAsync(next);
        Assert.Equal(0, next.ExitCode);
    }

    [Fact]
    public async Task Who_is_told_to_end_while_it_works_gives_back_what_it_has()
    {
        TestScale.SkipIfQuick();
        await TypeAsync("a\n", "queue", "put", "--path", "/queue");
        Process first = Start("queue", "take", "--path", "/queue", "--work-ms", "600000");
        await EventAsync(first, "taken");

        await TerminateAsync(first);
        SampleRun next = await RunAsync("queue", "take", "--path", "/queue", "--count", "1");

        Assert.Equal((0, 0), (first.ExitCode, next.ExitCode));
        Assert.Equal([("taken", "a"), ("done", "a")], Events(next).Skip(1).Select(Kind));
    }

    [Fact]
    public async Task What_was_put_aside_is_put_back()
    {
        await using CoordinationClient client = await Server.ConnectAsync();
        DistributedQueue queue = client.Queue("/queue", new QueueOptions { MostAttempts = 1 });
        await queue.PutAsync("a"u8.ToArray());
        await using (await queue.TakeAsync())
        {
            // The only attempt.
        }

        Assert.Null(await queue.TryTakeAsync());
        SampleRun back = await RunAsync("queue", "requeue", "--path", "/queue");

        Assert.Equal((0, ""), (back.ExitCode, back.Errors));
        Assert.Equal([("requeued", "a")], Events(back).Skip(1).Select(Kind));
        Assert.Empty(await queue.GetPutAsideAsync());
    }

    [Fact]
    public async Task What_was_put_aside_is_put_back_and_done()
    {
        TestScale.SkipIfQuick();
        await TypeAsync("a\n", "queue", "put", "--path", "/queue");
        Process failing = Start("queue", "take", "--path", "/queue", "--work-ms", "600000");
        await EventAsync(failing, "taken");
        await TerminateAsync(failing);
        await TypeAsync("b\n", "queue", "put", "--path", "/queue");
        await RunAsync("queue", "take", "--path", "/queue", "--count", "1", "--most-attempts", "1");

        SampleRun back = await RunAsync("queue", "requeue", "--path", "/queue");
        SampleRun next = await RunAsync("queue", "take", "--path", "/queue", "--count", "1");

        Assert.Equal((0, ""), (back.ExitCode, back.Errors));
        Assert.Equal([("requeued", "a")], Events(back).Skip(1).Select(Kind));
        Assert.Equal([("taken", "a"), ("done", "a")], Events(next).Skip(1).Select(Kind));
    }

    private static (string?, string?) Kind(JsonElement line) => (Name(line), Item(line));

    private static string? Item(JsonElement line) => line.GetProperty("item").GetString();

    private static int Attempt(JsonElement line) => line.GetProperty("attempt").GetInt32();
}
