using System.Globalization;
using Coordination.Interop.Tests.Tcp;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>
/// Processes that put into one queue and take from it, paused, killed and cut off at random, on our server and on a
/// real Apache ZooKeeper: nothing is lost, nothing is in two hands at a time, nothing is done twice, and nothing is
/// left.
/// </summary>
public sealed class QueueHarnessTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    private const string Path = "/harness/queue";

    // The line of those that write the queue's znode. If the last one ends at once, it stays until a server reaps it.
    private const string Writers = "_writers";

    private const int ItemsOfEach = 100_000; // More than anybody can put in the time.

    private const int LeastItems = 10;
    private const StringComparison Ordinal = StringComparison.Ordinal;

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Every_item_is_done_and_by_one_at_a_time(bool isReal)
    {
        TestScale.SkipIfQuick();
        await using OurServer? ours = isReal ? null : OurServer.Start();
        string server = ours?.ConnectString ?? real.ConnectString;
        var havoc = new Havoc(seed: 1, number => Start(server, number));
        try
        {
            await havoc.ConnectAsync();
            await havoc.RageAsync();
            // How soon depends on the machine.
            await Havoc.WaitUntilAsync(() => Events([.. havoc.Processes], "put").Count() > LeastItems);
            int[] codes = await havoc.EndAsync();
            Assert.All(codes, code => Assert.Equal(0, code));

            // What is left is taken by somebody whom nothing happens to.
            await using RecipeProcess last = RecipeProcess.Start(
                server, "queue", "take", "--path", Path, "--session-ms", "2000", "--id", "last", "--show-held");
            await RequireEmptiedAsync(server, last);
            await Havoc.WaitUntilAsync(() => last.Lines.Count > 0); // One that is not ready cannot be asked to end.
            Assert.Equal(0, await last.EndAsync());
            havoc.Report($"{Path} on {server}", Describe(havoc));
            Judge([.. havoc.Processes, last]);
        }
        finally
        {
            foreach (RecipeProcess process in havoc.Processes)
                await process.DisposeAsync();
        }
    }

    // One in four puts, the others take.
    private static RecipeProcess Start(string server, int number)
    {
        string id = "p" + number.ToString(CultureInfo.InvariantCulture);
        string[] common = ["--path", Path, "--session-ms", "2000", "--id", id];
        if (number % 4 != 0)
            return RecipeProcess.Start(server, ["queue", "take", "--work-ms", "50", "--show-held", .. common]);
        RecipeProcess putting = RecipeProcess.Start(server, ["queue", "put", .. common]);
        _ = putting.FeedAsync(Enumerable.Range(0, ItemsOfEach)
            .Select(i => string.Create(CultureInfo.InvariantCulture, $"{id}.{i}")));
        return putting;
    }

    private static async Task RequireEmptiedAsync(string server, RecipeProcess last)
    {
        try
        {
            await WaitUntilEmptyAsync(server);
        }
        catch (OperationCanceledException)
        {
            string[] left = await Havoc.WhoIsLeftAsync(server, Path);
            bool hadEnded = last.HasExited;
            last.Kill();
            throw new TimeoutException(
                $"The queue has not shrunk for {Patience}, and has {left.Length} children: "
                + $"{string.Join("; ", left.OrderBy(child => child.Contains("item.", Ordinal)).Take(10))}. "
                + $"The last taker {(hadEnded ? "has ended" : "runs")}, and has said: "
                + $"{string.Join("; ", last.Lines.TakeLast(10))} {await last.ErrorsAsync()}");
        }
    }

    private static async Task WaitUntilEmptyAsync(string server)
    {
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server)), RealZooKeeper.Patient);
        using var late = new CancellationTokenSource(Patience, TimeProvider.System);
        int least = int.MaxValue;
        await foreach (WatchEvent _ in client.WatchAsync(Path, new() { Recursive = true }, late.Token))
        {
            ZChildren children = await client.GetChildrenAsync(Path, cancellationToken: late.Token);
            int left = children.Names.Count(name => name.Contains("item.", Ordinal));
            // The one that still runs stands in line for more.
            if (left == 0 && children.Names.Count(name => name != Writers) <= 1
                && await client.ExistsAsync($"{Path}/{Writers}") is not { NumChildren: > 0 })
                break;
            if (left >= least)
                continue;
            // How much there was depends on the machine: it is waited for as long as it becomes less.
            least = left;
            late.CancelAfter(Patience);
        }
    }

    private static string Describe(Havoc havoc)
    {
        RecipeProcess[] processes = [.. havoc.Processes];
        RecipeLine[] taken = [.. Events(processes, "taken")];
        return $"{Events(processes, "put").Count()} put, {taken.Length} taken, {taken.Count(line => line.Attempt > 1)} "
            + $"of them again, {Events(processes, "done").Count()} done before the end";
    }

    private static void Judge(RecipeProcess[] processes)
    {
        // Not null: both are about items.
        ILookup<string, RecipeLine> taken = Events(processes, "taken").ToLookup(line => line.Item!);
        ILookup<string, RecipeLine> done = Events(processes, "done").ToLookup(line => line.Item!);
        RecipeLine[] put = [.. Events(processes, "put")];
        Assert.True(put.Length > LeastItems, $"Only {put.Length} were put.");
        Assert.All(put, line => Assert.True(taken.Contains(line.Item!), $"{line.Item} was put and nobody got it."));

        // Who is killed between the deed and the word leaves an item that nobody says is done.
        string[] silent = [.. taken.Select(item => item.Key).Where(item => !done.Contains(item))];
        Assert.InRange(silent.Length, 0, processes.Count(process => process.StoppedAt is not null));
        Assert.All(done, ofOne => Assert.Single(ofOne));
        foreach (IGrouping<string, RecipeLine> attempts in taken)
        {
            int[] numbers = [.. attempts.OrderBy(line => line.Token).Select(line => line.Attempt)];
            Assert.Equal(numbers.Distinct().Order(), numbers);
            if (numbers.Length > 1)
                ClaimedTime.AssertAtMost(1, processes.SelectMany(one => ClaimedTime.Of(one, "taken", attempts.Key)));
        }
    }

    private static IEnumerable<RecipeLine> Events(RecipeProcess[] processes, string name) =>
        processes.SelectMany(process => process.Lines).Where(line => line.Event == name);
}
