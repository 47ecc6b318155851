using System.Net;
using System.Text;
using Coordination.Ensemble;
using Coordination.Internal;
using Coordination.Protocol;
using Coordination.Requests;
using Coordination.Transports;
using Coordination.Transports.Tcp.Server;
using Coordination.Tree;
using Coordination.Tree.Commands;
using Microsoft.Extensions.Time.Testing;

namespace Coordination.Tests.Transports.Tcp.Server;

/// <summary>
/// Above a log that orders later, most sets are a <see cref="ReusedSet"/>. Each test runs with and without that short
/// way, and compares the records of the log and all bytes that the client gets.
/// </summary>
public sealed class LoggedSetTests
{
    private static readonly byte[] Data = [1, 2, 3];

    [Theory, InlineData(WireDialect.Apache), InlineData(WireDialect.Coordination)]
    public Task Paths_and_data_have_the_same_outcome(WireDialect dialect) => CompareAsync(dialect, async way =>
    {
        string longest = "/" + new string('a', ReusedSet.LongestPath - 1);
        foreach (string path in (string[])["/a", "/ä", longest, longest + "a"])
        {
            await way.AskAsync(new CreateRequest(path, Data, Acl.Open, CreateMode.Persistent));
            Assert.Equal(ErrorCode.Ok, await way.SetAsync(path, isShort: path == "/a" || path == longest));
        }

        foreach (ReadOnlyMemory<byte> data in (ReadOnlyMemory<byte>[])[NoData.Value, default, new byte[100_000], Data])
        {
            Assert.Equal(ErrorCode.Ok, await way.AskAsync(new SetDataRequest("/a", data, -1)));
            await way.AskAsync(new GetDataRequest("/a"));
        }

        Assert.Equal(ErrorCode.BadVersion, await way.AskAsync(new SetDataRequest("/a", Data, 1)));
        Assert.Equal(ErrorCode.NoNode, await way.SetAsync("/none", isShort: true));
        foreach (string path in (string[])["", "a", "/a/", "/a//b", "/a/..", "/a\u007f", "/a\0"])
            Assert.Equal(ErrorCode.BadArguments, await way.SetAsync(path, isShort: false));
    });

    [Fact]
    public Task Events_have_the_paths_of_cold_and_hot_znodes() => CompareAsync(WireDialect.Apache, async way =>
    {
        for (int i = 0; i < 40; i++)
            await way.AskAsync(new CreateRequest($"/{i}", Data, Acl.Open, CreateMode.Persistent));
        await way.AskAsync(new AddWatchRequest("/", AddWatchMode.PersistentRecursive));

        for (int i = 0; i < 200; i++)
        {
            await way.SetAsync($"/{i % 40}", isShort: true);
            Assert.EndsWith(Convert.ToHexString(Encoding.ASCII.GetBytes($"/{i % 40}")), way.Told[^2]);
        }
    });

    [Fact]
    public Task A_refusal_by_the_tree_has_its_reason() => CompareAsync(WireDialect.Coordination, async way =>
    {
        const string Limits = "/zookeeper/quota/a/zookeeper_limits";
        await way.AskAsync(new CreateRequest("/zookeeper/quota/a", default, Acl.Open, CreateMode.Persistent));
        await way.AskAsync(new CreateRequest(Limits, "count=5"u8.ToArray(), Acl.Open, CreateMode.Persistent));

        Assert.Equal(ErrorCode.BadArguments, await way.SetAsync(Limits, isShort: true));

        Assert.Contains(Convert.ToHexString("quota"u8), way.Told[^1], StringComparison.Ordinal);
    });

    [Theory]
    [InlineData("/a/b/c/d/e/f/g/h", 3, ErrorCode.NoNode)]
    [InlineData("/a/b", 4, ErrorCode.BadArguments)]
    [InlineData("/a/b/c/d/e/f/g/h/i", 3, ErrorCode.BadArguments)]
    public Task The_limits_hold(string path, int bytes, ErrorCode code) => CompareAsync(
        WireDialect.Coordination,
        async way => Assert.Equal(code, await way.AskAsync(new SetDataRequest(path, new byte[bytes], -1))),
        options => (options.Limits.PathDepth, options.Limits.DataBytes) = (8, 3));

    [Fact]
    public Task Limits_that_allow_too_long_a_command_close_the_short_way() => CompareAsync(
        WireDialect.Apache,
        async way => Assert.Equal(ErrorCode.Ok, await way.SetAsync("/", isShort: false)),
        options => options.Limits.FrameBytes = EnsembleLimits.CommandBytes / 2);

    [Fact]
    public Task A_set_that_is_done_does_not_reach_the_log_again() => CompareAsync(WireDialect.Coordination, async way =>
    {
        await way.SetAsync("/", isShort: true);
        way.Xid--;

        await way.SetAsync("/", isShort: false);

        Assert.Equal(way.Told[^2], way.Told[^1]);
    });

    [Fact]
    public Task A_busy_log_refuses_it() => CompareAsync(WireDialect.Coordination, async way =>
    {
        way.Log.IsBusy = true;

        Assert.Equal(ErrorCode.ThrottledOp, await way.SetAsync("/", isShort: false));
    });

    [Fact]
    public Task A_client_without_the_required_identity_is_refused() => CompareAsync(
        WireDialect.Apache,
        async way => Assert.Equal(ErrorCode.SessionClosedRequireSaslAuth, await way.SetAsync("/", isShort: false)),
        options => options.RequiredAuthSchemes = ["digest"]);

    [Fact]
    public Task A_client_that_may_only_read_is_refused() => CompareAsync(
        WireDialect.Apache,
        async way =>
        {
            way.Ensemble.Suspend();
            way.Time.Advance(TimeSpan.FromSeconds(3));
            await way.ConnectAsync();

            Assert.Equal(ErrorCode.NotReadOnly, await way.SetAsync("/", isShort: false));
        },
        options => options.ServesReadOnly = true);

    private static async Task CompareAsync(
        WireDialect dialect, Func<Way, Task> act, Action<EnsembleOptions>? configure = null)
    {
        await using var usual = new Way(new EncodingLog(), dialect, configure);
        await using var brief = new Way(new EncodingLog.Forgetful(), dialect, configure);
        foreach (Way way in (Way[])[usual, brief])
        {
            await way.ConnectAsync();
            await act(way);
        }

        Assert.Equal(usual.Log.Sets, brief.Log.Sets);
        Assert.Equal(usual.Told, brief.Told);
    }

    private sealed class Way : IAsyncDisposable
    {
        private readonly List<RawClient> _clients = [];
        private readonly CoordinationServer _server;
        private readonly WireDialect _dialect;

        public Way(EncodingLog log, WireDialect dialect, Action<EnsembleOptions>? configure)
        {
            var options = new EnsembleOptions { TimeProvider = Time };
            configure?.Invoke(options);
            (Log, _dialect, Ensemble) = (log, dialect, new CoordinationEnsemble(new ZnodeTree(), log, options));
            _server = CoordinationServer.Start(Ensemble, new() { EndPoint = new IPEndPoint(IPAddress.Loopback, 0) });
        }

        public FakeTimeProvider Time { get; } = new();

        public EncodingLog Log { get; }

        public CoordinationEnsemble Ensemble { get; }

        /// <summary>All answers and events.</summary>
        public List<string> Told { get; } = [];

        /// <summary>The xid of the last request.</summary>
        public int Xid { get; set; }

        public async Task ConnectAsync()
        {
            _clients.Add(await RawClient.DialAsync(_server.EndPoint));
            var asked = new ConnectRequest(SessionId.None, default, 40_000, Zxid.None, AcceptsReadOnly: true);
            WireExtension? extension = _dialect == WireDialect.Apache ? null : WireExtension.Current;
            await Log.Held.CommitUntilAsync(
                Ensemble, _clients[^1].GreetAsync(new ConnectFrame(asked, Extension: extension)));
        }

        /// <summary>Sets a path, valid or not. Asserts whether that takes the short way, if the log has one.</summary>
        public async Task<ErrorCode> SetAsync(string path, bool isShort)
        {
            int before = Log.Sets.Count;
            ErrorCode code = await AskAsync(new SetDataRequest(ZPath.Trusted(path), Data, -1));
            Assert.Equal(isShort && Log is IForgetfulLog, Log.Sets.Count > before && Log.WasShort);
            return code;
        }

        public async Task<ErrorCode> AskAsync<T>(T request)
            where T : struct, IRequest
        {
            await _clients[^1].RequestAsync(++Xid, request, _dialect);
            while (true)
            {
                byte[]? frame = await Log.Held.CommitUntilAsync(Ensemble, _clients[^1].ReadFrameAsync());
                Assert.NotNull(frame);
                Told.Add(Convert.ToHexString(frame));
                Assert.Equal(DecodeFault.None, AnswerDecoder.ReadHeader(frame, out ReplyHeader header));
                if (header.Xid == Xid)
                    return header.Code;
            }
        }

        public async ValueTask DisposeAsync()
        {
            foreach (RawClient client in _clients)
                await client.DisposeAsync();
            await _server.DisposeAsync();
            await Ensemble.DisposeAsync();
        }
    }
}
