using System.Globalization;
using Coordination.Interop.Tests.Tcp;
using Coordination.Interop.Tests.ZooKeeper;
using Coordination.Transports.Tcp.Client;

namespace Coordination.Interop.Tests.Recipes;

/// <summary>
/// Our locks beside Curator's and kazoo's on the same znodes, and beside their elections, which are locks: one holder,
/// or readers alone, and everybody gets its turn. Curator and kazoo do not know each other, so each is mixed with ours
/// alone.
/// </summary>
public sealed class MixedContendersTests(RealZooKeeper real) : IClassFixture<RealZooKeeper>
{
    private const int Rounds = 25;
    private const string HoldMs = "10";

    [Theory]
    [InlineData(false, "lock")]
    [InlineData(true, "lock")]
    [InlineData(false, "election")]
    [InlineData(true, "election")]
    public async Task Curator_and_we_contend_for_one_mutex(bool isReal, string what)
    {
        Counterpart.Require(CuratorInstallation.Missing);
        await OnAsync(isReal, server => ContendAsync(
            Curator(server, $"/mixed/curator-{what}", what), Curator(server, $"/mixed/curator-{what}", what),
            Ours(server, $"/mixed/curator-{what}", "mutex"), Ours(server, $"/mixed/curator-{what}", "mutex")));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Curator_and_we_read_together_and_write_alone(bool isReal)
    {
        const string Path = "/mixed/read-write";
        Counterpart.Require(CuratorInstallation.Missing);
        await OnAsync(isReal, server => ContendAsync(
            Curator(server, Path, "read"), Curator(server, Path, "write"),
            Ours(server, Path, "read"), Ours(server, Path, "write")));
    }

    [Theory]
    [InlineData(false, "lock")]
    [InlineData(true, "lock")]
    [InlineData(false, "election")]
    [InlineData(true, "election")]
    public async Task Kazoo_and_we_contend_for_one_mutex(bool isReal, string what)
    {
        string? python = await Python.FindAsync("import kazoo");
        Counterpart.Require(python is null ? "there is no kazoo (apt-get install python3-kazoo)." : null);
        string path = $"/mixed/kazoo-{what}";
        await OnAsync(isReal, server =>
        {
            string[] arguments = [PathOf("kazoo_contender.py"), .. Usual(server, path), what];
            var kazoo = new Contender(server, path, python!, arguments); // Not null: required.
            return ContendAsync(kazoo, kazoo, Ours(server, path, "mutex"), Ours(server, path, "mutex"));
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

    private static async Task ContendAsync(params Contender[] contenders)
    {
        var claims = new List<Claim>();
        Task<(int ExitCode, string Output, string Errors)?>[] runs =
            [.. contenders.Select(one => OtherProgram.RunAsync(one.Program, one.Arguments))];
        for (int i = 0; i < runs.Length; i++)
        {
            (int exitCode, string output, string errors) = Assert.NotNull(await runs[i]);
            Assert.True(exitCode == 0, errors);
            claims.AddRange(Claims(output, contenders[i].IsReader));
        }

        Assert.Equal(contenders.Length * Rounds, claims.Count);
        Claim[] sorted = [.. claims.OrderBy(static claim => claim.From)];
        for (int i = 0; i < sorted.Length; i++)
        {
            Claim one = sorted[i];
            Claim? other = sorted[(i + 1)..].FirstOrDefault(
                later => later.From < one.To && !(one.IsReader && later.IsReader));
            Assert.True(other is null, $"{other} began during {one}.");
        }

        await AssertNothingIsLeftAsync(contenders[0].Server, contenders[0].Path);
    }

    private static IEnumerable<Claim> Claims(string output, bool isReader)
    {
        double from = 0;
        foreach (string line in output.Split('\n', StringSplitOptions.RemoveEmptyEntries))
        {
            RecipeLine told = RecipeLine.Parse(line);
            if (told.Event == "acquired")
                from = told.T;
            else if (told.Event == "released")
                yield return new Claim(from, told.T, isReader);
        }
    }

    private static Contender Curator(string server, string path, string what) => new(
        server, path, "java",
        ["-Xmx64m", "-cp", CuratorInstallation.ClassPath, PathOf("CuratorContender.java"), .. Usual(server, path),
            what],
        what == "read");

    private static Contender Ours(string server, string path, string mode) => new(
        server, path, RecipeProcess.Host,
        [
            RecipeProcess.AssemblyPath, "lock", "--connect", server, "--path", path, "--mode", mode,
            "--hold-ms", HoldMs, "--gap-ms", "1", "--count", Rounds.ToString(CultureInfo.InvariantCulture),
            "--session-ms", "40000",
        ],
        mode == "read");

    private static string[] Usual(string server, string path) =>
        [server, path, Rounds.ToString(CultureInfo.InvariantCulture), HoldMs];

    private static async Task AssertNothingIsLeftAsync(string server, string path)
    {
        await using CoordinationClient client =
            await CoordinationClient.ConnectAsync(new TcpTransport(ConnectionString.Parse(server)));
        Assert.Equal(0, (await client.ExistsAsync(path))?.NumChildren ?? 0);
    }

    private static string PathOf(string file) => Path.Combine(AppContext.BaseDirectory, "Contenders", file);

    private sealed record Contender(
        string Server, string Path, string Program, string[] Arguments, bool IsReader = false);

    private sealed record Claim(double From, double To, bool IsReader);
}
