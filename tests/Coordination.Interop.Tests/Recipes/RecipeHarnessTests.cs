using System.Globalization;
using Coordination.Interop.Tests.Tcp;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>
/// Processes of <c>samples/Recipes</c> by the dozen, paused, killed and cut off at random, on our server and on a real
/// Apache ZooKeeper: never too many holders, tokens that grow, no orphan.
/// </summary>
public sealed class RecipeHarnessTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task One_holds_a_lock(bool isReal)
    {
        TestScale.SkipIfQuick();
        return OnAsync(isReal, server => RageAsync(
            server, "/harness/lock", most: 1, "acquired",
            "lock", "--hold-ms", "200", "--gap-ms", "10", "--show-held", "--guard", "/counter"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task As_many_hold_permits_as_there_are(bool isReal)
    {
        TestScale.SkipIfQuick();
        return OnAsync(isReal, server => RageAsync(
            server, "/harness/semaphore", most: 3, "acquired",
            "semaphore", "--permits", "3", "--hold-ms", "300", "--gap-ms", "10", "--show-held"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task One_leads(bool isReal)
    {
        TestScale.SkipIfQuick();
        return OnAsync(isReal, server => RageAsync(
            server, "/harness/election", most: 1, "leading", "elect", "--term-ms", "300", "--show-held"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public Task One_owns_a_shard(bool isReal)
    {
        TestScale.SkipIfQuick();
        return OnAsync(isReal, async server =>
        {
            const int ShardCount = 12;
            const string Path = "/harness/partition";
            static ClaimedTime[][] Claims(Havoc havoc) =>
            [
                .. Enumerable.Range(0, ShardCount).Select(shard =>
                    havoc.Processes.SelectMany(process => ClaimedTime.OfShard(process, shard)).ToArray()),
            ];
            await RageAsync(
                server, Path, havoc => Claims(havoc).All(ofOne => ofOne.Length > 0), havoc =>
                {
                    ClaimedTime[][] claims = Claims(havoc);
                    havoc.Report($"{Path} on {server}", Describe([.. claims.SelectMany(ofOne => ofOne)]));
                    Assert.All(claims, ofOne => ClaimedTime.AssertAtMost(1, ofOne));
                },
                "partition", "--shards", ShardCount.ToString(CultureInfo.InvariantCulture), "--show-held");
        });
    }

    private async Task OnAsync(bool isReal, Func<string, Task> test)
    {
        if (isReal)
        {
            await test(real.ConnectString);
            return;
        }

        await using OurServer server = OurServer.Start();
        await test(server.ConnectString);
    }

    private static Task RageAsync(string server, string path, int most, string begins, params string[] arguments)
    {
        ClaimedTime[] Claims(Havoc havoc) =>
            [.. havoc.Processes.SelectMany(process => ClaimedTime.Of(process, begins))];
        return RageAsync(
            server, path, havoc => Claims(havoc).Length > 2, havoc =>
            {
                ClaimedTime[] claims = Claims(havoc);
                havoc.Report($"{path} on {server}", Describe(claims));
                ClaimedTime.AssertAtMost(most, claims);
            },
            arguments);
    }

    private static async Task RageAsync(
        string server, string path, Func<Havoc, bool> isEnough, Action<Havoc> judge, params string[] arguments)
    {
        var havoc = new Havoc(seed: 1, number => RecipeProcess.Start(server,
        [
            .. arguments, "--path", path, "--session-ms", "2000", "--id",
            "p" + number.ToString(CultureInfo.InvariantCulture),
        ]));
        try
        {
            await havoc.ConnectAsync();
            await havoc.RageAsync();
            await Havoc.WaitUntilAsync(() => isEnough(havoc)); // How soon depends on the machine.
            int[] codes = await havoc.EndAsync();

            Assert.All(codes, code => Assert.Equal(0, code));
            judge(havoc);
            await Havoc.WaitUntilNobodyIsLeftAsync(server, path);
            await AssertCountedAsync(server, havoc);
        }
        finally
        {
            foreach (RecipeProcess process in havoc.Processes)
                await process.DisposeAsync();
        }
    }

    private static string Describe(ClaimedTime[] claims) => claims.Length == 0
        ? "nothing was granted"
        : $"{claims.Length} grants, tokens {claims.Min(claim => claim.Token)} to {claims.Max(claim => claim.Token)}";

    /// <summary>No count was lost, and no other was made but where the answer may have been lost.</summary>
    private static async Task AssertCountedAsync(string server, Havoc havoc)
    {
        int counted = havoc.Processes.Sum(process => process.Lines.Count(line => line.Event == "guarded"));
        if (counted == 0)
            return;
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(
            new TcpTransport(ConnectionString.Parse(server)), RealZooKeeper.Patient);
        ZNode counter = await client.GetAsync("/counter");
        int value = int.Parse(counter.Data.Span, NumberStyles.None, CultureInfo.InvariantCulture);
        int unsure = havoc.Processes.Count(process => process.StoppedAt is not null)
            + havoc.Processes.Sum(process => process.Lines.Count(line => line.Event is "refused" or "lost"));
        Assert.InRange(value, counted, counted + unsure);
    }
}
