using Coordination.Recipes.ConfigSubscriptions;
using Coordination.Tests.Client;
using Coordination.Tests.Ensemble;
using Coordination.Tests.Hosting;

namespace Coordination.Tests.Recipes.ConfigSubscriptions;

public sealed class LastGoodFileTests : IDisposable
{
    private static readonly ConfigDocument[] Documents = [new("/limit", "7"u8.ToArray(), default)];
    private static readonly IConfigParser<int> Refusing = ConfigParser.Create<int>(_ => throw new FormatException());

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("coordination-config-");
    private readonly string _file;

    public LastGoodFileTests() => _file = Path.Combine(_folder.FullName, ".limit.json");

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public void A_write_deletes_what_killed_processes_left_and_nothing_else()
    {
        string unfinished = Leave(_file + ".abcdefgh.ijk.next", TimeSpan.FromHours(2));
        string[] others =
        [
            Leave(_file + ".bcdefghi.jkl.next", TimeSpan.FromMinutes(30)), // Another process may be writing it.
            Leave(_file + ".mine.next", TimeSpan.FromHours(2)),
            Leave(Path.Combine(_folder.FullName, "other.abcdefgh.ijk.next"), TimeSpan.FromHours(2)),
        ];

        new LastGoodFile(_file, ["/limit"], isSubtree: false).Write(Documents);

        Assert.Equal("7", File.ReadAllText(_file));
        Assert.False(File.Exists(unfinished));
        Assert.All(others, other => Assert.Equal("part", File.ReadAllText(other)));
    }

    [Theory]
    [InlineData(UnixFileMode.UserRead | UnixFileMode.UserWrite)]
    [InlineData(UnixFileMode.UserRead | UnixFileMode.GroupRead | UnixFileMode.OtherWrite)] // Beyond the usual umask.
    public void A_file_keeps_its_mode(UnixFileMode mode)
    {
        if (OperatingSystem.IsWindows())
            throw TestPlatform.Needs("Linux or macOS");
        File.SetUnixFileMode(Leave(_file, TimeSpan.Zero), mode);

        new LastGoodFile(_file, ["/limit"], isSubtree: false).Write(Documents);

        Assert.Equal(mode, File.GetUnixFileMode(_file));
    }

    [Theory, InlineData("/base-2", false), InlineData("/base-2", true), InlineData("/", false)]
    public async Task A_file_without_the_first_document_serves_only_if_that_is_optional(string first, bool isSubtree)
    {
        new LastGoodFile(_file, ["/base", "/limit"], isSubtree).Write([new("/base", default, default), .. Documents]);
        await using CoordinationClient client = CoordinationClient.Start([new SilentTransport()]);

        await Assert.ThrowsAsync<TimeoutException>(async () => await FollowAsync(isOptional: false));
        await using ConfigSubscription<int> optional = await FollowAsync(isOptional: true);

        Assert.Equal(1, optional.Value);

        ValueTask<ConfigSubscription<int>> FollowAsync(bool isOptional) => client.FollowConfigAsync(
            first,
            new Counting(),
            new ConfigOptions
            {
                Overlays = { "/limit" },
                LastGoodFile = _file,
                IsSubtree = isSubtree,
                Optional = isOptional,
                LoadTimeout = TimeSpan.Zero,
            },
            Stop);
    }

    [Theory]
    [InlineData("broken", false)]
    [InlineData("broken", true)]
    [InlineData(null, false)] // A folder cannot be read as a file.
    public async Task A_start_without_the_ensemble_names_a_file_that_it_cannot_use(string? content, bool isSubtree)
    {
        if (content is null)
            Directory.CreateDirectory(_file);
        else
            File.WriteAllText(_file, content);
        await using CoordinationClient client = CoordinationClient.Start([new SilentTransport()]);
        var options = new ConfigOptions { LastGoodFile = _file, IsSubtree = isSubtree, LoadTimeout = TimeSpan.Zero };

        var failure = await Assert.ThrowsAsync<TimeoutException>(
            async () => await client.FollowConfigAsync("/limit", Refusing, options, Stop));

        Assert.StartsWith("The configuration at '/limit' was not read within 0 s", failure.Message);
        Assert.Contains($"'{_file}'", failure.Message);
    }

    [Fact]
    public void A_broken_file_does_not_hide_that_the_document_is_missing()
    {
        var world = new InMemoryClient();
        File.WriteAllText(_file, "broken");
        using var log = new RecordingLogger();
        var options = new ConfigOptions { LastGoodFile = _file, LoggerFactory = log };

        Assert.Throws<ConfigMissingException>(
            () => world.Finish(world.Connect().FollowConfigAsync("/limit", Refusing, options, Stop)));

        Assert.Contains(_file, Assert.Single(log.Lines, line => line.Id == 7705).Text);
    }

    [Theory]
    [InlineData("/a /b", "/b /a", false, "/b /a")]
    [InlineData("/b /a", "/b /a", true, "/a /b")]
    [InlineData("/staging /staging/key", "/prod", true, null)]
    [InlineData("/a /a/key /ab", "/a", true, "/a /a/key")]
    [InlineData("/ /a /a/key", "/", true, "/ /a /a/key")]
    public void The_present_options_select_and_order_the_documents(
        string kept, string paths, bool isSubtree, string? expected)
    {
        File.WriteAllText(_file, $"{{{string.Join(',', kept.Split(' ').Select(path => $"\"{path}\":\"Nw==\""))}}}");

        IReadOnlyList<ConfigDocument>? read = new LastGoodFile(_file, [.. paths.Split(' ')], isSubtree).Read();

        Assert.Equal(expected?.Split(' '), read?.Select(static one => one.Path.Value).ToArray());
    }

    [Fact]
    public void A_single_document_that_looks_like_several_is_read_whole()
    {
        byte[] routes = """{"/api":"backend1","/shop":"backend2"}"""u8.ToArray();
        File.WriteAllBytes(_file, routes);

        IReadOnlyList<ConfigDocument>? read = new LastGoodFile(_file, ["/routes"], isSubtree: false).Read();

        Assert.Equal(routes, Assert.Single(read ?? []).Content.ToArray());
    }

    private static string Leave(string path, TimeSpan age)
    {
        File.WriteAllText(path, "part");
        File.SetLastWriteTimeUtc(path, File.GetLastWriteTimeUtc(path) - age);
        return path;
    }

    private sealed class Counting : IConfigParser<int>
    {
        public int Parse(IReadOnlyList<ConfigDocument> documents) => documents.Count;
    }
}
