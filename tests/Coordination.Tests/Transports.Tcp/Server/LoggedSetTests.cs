using System.Buffers.Binary;
using System.Text;
using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>
/// Above a log that orders later, most sets are a <see cref="ReusedSet"/>. Each test runs with and without that short
/// way, and compares the records of the log and all bytes that the client gets.
/// </summary>
public sealed class LoggedSetTests
{
    private static readonly byte[] Data = [1, 2, 3];

    [Theory, InlineData(WireDialect.Apache), InlineData(WireDialect.Coordination)]
    public Task Paths_and_data_have_the_same_outcome(WireDialect dialect) => CompareAsync(dialect, async world =>
    {
        string longest = "/" + new string('a', ReusedSet.LongestPath - 1);
        foreach (string path in (string[])["/a", "/ä", longest, longest + "a"])
        {
            await world.AskAsync(new CreateRequest(path, Data, Acl.Open, CreateMode.Persistent));
            Assert.Equal(ErrorCode.Ok, await world.SetAsync(path, isShort: path == "/a" || path == longest));
        }

        foreach (ReadOnlyMemory<byte> data in (ReadOnlyMemory<byte>[])[NoData.Value, default, new byte[100_000], Data])
        {
            Assert.Equal(ErrorCode.Ok, await world.AskAsync(new SetDataRequest("/a", data, -1)));
            await world.AskAsync(new GetDataRequest("/a"));
        }

        Assert.Equal(ErrorCode.BadVersion, await world.AskAsync(new SetDataRequest("/a", Data, 1)));
        Assert.Equal(ErrorCode.NoNode, await world.SetAsync("/none", isShort: true));
        foreach (string path in (string[])["", "a", "/a/", "/a//b", "/a/..", "/a\u007f", "/a\0"])
            Assert.Equal(ErrorCode.BadArguments, await world.SetAsync(path, isShort: false));
    });

    [Fact]
    public Task Each_event_has_the_path_of_its_znode() => CompareAsync(WireDialect.Apache, async world =>
    {
        for (int i = 0; i < 40; i++)
            await world.AskAsync(new CreateRequest($"/{i}", Data, Acl.Open, CreateMode.Persistent));
        await world.AskAsync(new AddWatchRequest("/", AddWatchMode.PersistentRecursive));

        for (int i = 0; i < 200; i++)
        {
            await world.SetAsync($"/{i % 40}", isShort: true);
            Assert.EndsWith(Convert.ToHexString(Encoding.ASCII.GetBytes($"/{i % 40}")), world.Told[^2]);
        }
    });

    [Fact]
    public Task A_refusal_by_the_tree_has_its_reason() => CompareAsync(WireDialect.Coordination, async world =>
    {
        const string Limits = "/zookeeper/quota/a/zookeeper_limits";
        await world.AskAsync(new CreateRequest("/zookeeper/quota/a", default, Acl.Open, CreateMode.Persistent));
        await world.AskAsync(new CreateRequest(Limits, "count=5"u8.ToArray(), Acl.Open, CreateMode.Persistent));

        Assert.Equal(ErrorCode.BadArguments, await world.SetAsync(Limits, isShort: true));

        Assert.Contains(Convert.ToHexString("quota"u8), world.Told[^1], StringComparison.Ordinal);
    });

    [Theory]
    [InlineData("/a/b/c/d/e/f/g/h", 3, ErrorCode.NoNode)]
    [InlineData("/a/b", 4, ErrorCode.BadArguments)]
    [InlineData("/a/b/c/d/e/f/g/h/i", 3, ErrorCode.BadArguments)]
    public Task The_limits_hold(string path, int bytes, ErrorCode code) => CompareAsync(
        WireDialect.Coordination,
        async world => Assert.Equal(code, await world.AskAsync(new SetDataRequest(path, new byte[bytes], -1))),
        options => (options.Limits.PathDepth, options.Limits.DataBytes) = (8, 3));

    [Fact]
    public Task Limits_that_allow_too_long_a_command_close_the_short_way() => CompareAsync(
        WireDialect.Apache,
        async world => Assert.Equal(ErrorCode.Ok, await world.SetAsync("/", isShort: false)),
        options => options.Limits.FrameBytes = EnsembleLimits.CommandBytes / 2);

    [Theory, InlineData(2, 1_000), InlineData(1_000, 2)]
    public Task Only_as_many_sets_are_unanswered_as_the_limits_allow(int ofServer, int ofEnsemble) => CompareAsync(
        WireDialect.Apache,
        async world =>
        {
            byte[] one = world.Encode(new SetDataRequest("/", Data, -1));
            await world.SendAsync([.. Enumerable.Repeat(one, 10).SelectMany(frame => frame)]);
            for (int i = 0; i < 10; i++)
                Assert.Equal(ErrorCode.Ok, await world.ReadAnswerAsync());

            Assert.InRange(world.Log.MostHeld, 1, 2);
        },
        options => options.Limits.Outstanding = ofEnsemble,
        ofServer);

    [Fact]
    public Task A_set_without_its_version_is_refused() => CompareAsync(WireDialect.Apache, async world =>
    {
        byte[] cut = world.Encode(new SetDataRequest("/", Data, 0))[..^sizeof(int)];
        BinaryPrimitives.WriteInt32BigEndian(cut, cut.Length - sizeof(int));

        await world.SendAsync(cut);

        Assert.Equal(ErrorCode.MarshallingError, await world.ReadAnswerAsync());
    });

    [Fact]
    public Task A_set_that_is_done_is_not_logged_again() => CompareAsync(WireDialect.Coordination, async world =>
    {
        await world.SetAsync("/", isShort: true);
        world.Xid--;

        await world.SetAsync("/", isShort: false);

        Assert.Equal(world.Told[^2], world.Told[^1]);
    });

    [Fact]
    public Task A_busy_log_refuses_it() => CompareAsync(WireDialect.Coordination, async world =>
    {
        world.Log.IsBusy = true;

        Assert.Equal(ErrorCode.ThrottledOp, await world.SetAsync("/", isShort: false));
    });

    [Fact]
    public Task A_client_without_the_required_identity_is_refused() => CompareAsync(
        WireDialect.Apache,
        async world => Assert.Equal(ErrorCode.SessionClosedRequireSaslAuth, await world.SetAsync("/", isShort: false)),
        options => options.RequiredAuthSchemes = ["digest"]);

    [Fact]
    public Task A_client_that_may_only_read_is_refused() => CompareAsync(
        WireDialect.Apache,
        async world =>
        {
            world.Ensemble.Suspend();
            world.Time.Advance(TimeSpan.FromSeconds(3));
            await world.ConnectAsync();

            Assert.Equal(ErrorCode.NotReadOnly, await world.SetAsync("/", isShort: false));
        },
        options => options.ServesReadOnly = true);

    private static async Task CompareAsync(
        WireDialect dialect,
        Func<LoggedWorld, Task> act,
        Action<EnsembleOptions>? configure = null,
        int outstanding = 1_000)
    {
        await using var usual = new LoggedWorld(new EncodingLog(), dialect, configure, outstanding);
        await using var brief = new LoggedWorld(new EncodingLog.Forgetful(), dialect, configure, outstanding);
        foreach (LoggedWorld world in (LoggedWorld[])[usual, brief])
        {
            await world.ConnectAsync();
            await act(world);
        }

        Assert.Equal(usual.Log.Sets, brief.Log.Sets);
        Assert.Equal(usual.Told, brief.Told);
    }
}
