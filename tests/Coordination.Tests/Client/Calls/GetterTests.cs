using Coordination.Requests;
using Coordination.Tests.Client.Scripted;
using Coordination.Transports;

namespace Coordination.Tests.Client.Calls;

/// <summary>A get without options takes the short way, and one with options the way of all requests.</summary>
public sealed class GetterTests
{
    private readonly InMemoryClient _world = new();

    [Fact]
    public void Only_a_get_without_options_and_behind_no_other_call_is_direct()
    {
        CoordinationClient client = _world.ConnectOver(new DirectTransport(_world.Ensemble.Transport));

        Assert.True(client.GetAsync("/").IsCompletedSuccessfully);
        Assert.True(client.TryGetAsync("/missing").IsCompletedSuccessfully);
        Assert.False(client.GetAsync("/", new ReadOptions()).IsCompleted);
        Assert.False(client.GetAsync("/").IsCompleted);
    }

    [Theory]
    [InlineData("/", "/a/open", "/a/open: one")]
    [InlineData("/a", "/open", "/open: one")]
    [InlineData("/a", "/", "/: ")]
    [InlineData("/a", "/missing", "NoNode")]
    [InlineData("/missing", "/", "NoNode")]
    [InlineData("/a", "/closed", "NoAuth")]
    public void Both_ways_have_the_same_outcome(string chroot, string path, string outcome)
    {
        CoordinationClient writer = _world.Connect();
        _world.Finish(writer.CreateAsync("/a"));
        _world.Finish(writer.CreateAsync("/a/open", "one"u8.ToArray()));
        _world.Finish(writer.CreateAsync("/a/closed"));
        _world.Finish(writer.SetAclAsync("/a/closed", [Acl.Open[0] with { Permissions = Permissions.Write }]));

        AssertBothWays(chroot, path, outcome);
    }

    [Fact]
    public void Both_ways_refuse_a_path_beyond_the_limits() =>
        AssertBothWays(ZPath.Root, "/".PadRight(100_000, 'n'), "BadArguments");

    [Fact]
    public void A_cancelled_token_ends_a_get_that_could_be_answered()
    {
        CoordinationClient client = _world.Connect();

        Assert.True(client.GetAsync("/", options: null, new CancellationToken(canceled: true)).IsCanceled);
        Assert.True(client.TryGetAsync("/", options: null, new CancellationToken(canceled: true)).IsCanceled);
    }

    [Fact]
    public void A_get_confirms_the_events_before_it()
    {
        CoordinationClient client = _world.Connect(), writer = _world.Connect();
        var reader = new EventReader(_world, client.WatchAsync("/a", new() { IncludeProgress = true }));
        reader.Read();
        _world.Finish(writer.CreateAsync("/a"));
        Stat later = _world.Finish(writer.SetAsync("/", default));
        Assert.Equal([WatchEventType.NodeCreated], reader.ReadTypes());

        InMemoryClient.Take(client.GetAsync("/a"));

        Assert.Equal([new WatchEvent(WatchEventType.Progress, "/a", later.Mzxid)], reader.Read());
    }

    [Fact]
    public void A_heartbeat_that_is_answered_at_once_confirms_the_events_before_it()
    {
        CoordinationClient client = _world.Connect(), writer = _world.Connect();
        var reader = new EventReader(_world, client.WatchAsync("/a", new() { IncludeProgress = true }));
        reader.Read();
        _world.Finish(writer.CreateAsync("/a"));
        Assert.Equal([WatchEventType.NodeCreated], reader.ReadTypes());

        for (int second = 0; second < new CoordinationClientOptions().SessionTimeout.TotalSeconds; second++)
            _world.Clock.PassMs(1_000);

        Assert.Equal([WatchEventType.Progress], reader.ReadTypes());
    }

    [Theory, InlineData(true), InlineData(false)]
    public void No_call_is_answered_at_once_while_the_client_ends(bool isDetached)
    {
        CoordinationClient client = _world.ConnectOver(_world.Ensemble.Transport), other = _world.Connect();
        Task[] calls = [];
        using CancellationTokenRegistration onLost = client.Session.Lost.Register(() => calls =
        [
            client.GetAsync("/").AsTask(), client.ExistsAsync("/").AsTask(), client.CreateAsync("/late").AsTask(),
            client.SetAsync("/", default).AsTask(),
        ]);

        Task ended = isDetached ? client.DetachAsync().AsTask() : client.DisposeAsync().AsTask();
        _world.Clock.RunPosted();

        Assert.True(ended.IsCompletedSuccessfully);
        Assert.NotEmpty(calls);
        Assert.All(calls, call => Assert.IsType<ObjectDisposedException>(call.Exception?.InnerException));
        Assert.Null(_world.Finish(other.ExistsAsync("/late")));
    }

    private void AssertBothWays(ZPath chroot, ZPath path, string outcome)
    {
        CoordinationClient client =
            _world.ConnectOver(new DirectTransport(_world.Ensemble.Transport), options => options.Chroot = chroot);

        Assert.StartsWith(outcome, Describe(client.GetAsync(path)), StringComparison.Ordinal);
        Assert.Equal(Describe(client.GetAsync(path, new ReadOptions())), Describe(client.GetAsync(path)));
        Assert.Equal(Describe(client.TryGetAsync(path, new ReadOptions())), Describe(client.TryGetAsync(path)));
    }

    private string Describe<T>(ValueTask<T> get)
    {
        try
        {
            return _world.Finish(get) is ZNode znode ? $"{znode.Path}: {znode.GetText()}, {znode.Stat}" : "none";
        }
        catch (RequestRejectedException error)
        {
            return $"{error.Code}, {error.GetType()}: {error.Message}";
        }
    }

    private sealed class DirectTransport(ITransport transport) : ITransport
    {
        public ITransportConnection Open(IConnectionSink sink) => new DirectConnection(transport, sink);
    }

    // It answers nothing at once but direct gets.
    private sealed class DirectConnection(ITransport transport, IConnectionSink sink)
        : RelayedConnection(transport, sink), IDirectGets
    {
        public bool TryGet(ZPath path, out Answer<GetDataResponse> answer) =>
            ((IDirectGets)Inner).TryGet(path, out answer);

        public override void Send<T>(in RequestHeader header, in T request) => Inner.Send(header, request);

        public override void OnEvent(WatchEvent change) => Sink.OnEvent(change);
    }
}
