namespace Coordination.Interop.Tests.Replicas;

/// <summary>
/// One client creates names, another one watches: it hears of each once, in their order, unless it is told to look.
/// </summary>
internal sealed class CreatedNames : IAsyncDisposable
{
    private readonly CoordinationClient _creating;
    private readonly CoordinationClient _watching;
    private readonly ZPath _root;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _armed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _told = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<string> _seen = [];
    private readonly HashSet<string> _found = []; // By looking; their events may still come.
    private readonly Task _reading;
    private Task<int> _writing = Task.FromResult(0);

    private CreatedNames(CoordinationClient creating, CoordinationClient watching, ZPath root)
    {
        (_creating, _watching, _root) = (creating, watching, root);
        _reading = ReadAsync();
    }

    public static async Task<CreatedNames> StartAsync(string servers, ZPath root, TimeSpan pause)
    {
        CoordinationClient creating = await ClusterWork.ConnectAsync(servers);
        var names = new CreatedNames(creating, await ClusterWork.ConnectAsync(servers), root);
        await names._armed.Task.WaitAsync(Pace.Patience, TimeProvider.System);
        names._writing = names.WriteAsync(pause);
        return names;
    }

    /// <summary>Ends it; each name was told of, and there are as many as is returned.</summary>
    public async Task<int> EndAsync()
    {
        await _stop.CancelAsync();
        int acknowledged = await _writing.WaitAsync(Pace.Patience, TimeProvider.System);
        await (await Task.WhenAny(_told.Task, _reading)).WaitAsync(Pace.Patience, TimeProvider.System);
        IReadOnlyList<string> there = await ListAsync();
        Assert.Equal(there.Order(), _seen.Order());
        Assert.True(there.Count >= acknowledged, $"{acknowledged} names were created, and {there.Count} are there.");
        return acknowledged;
    }

    public async ValueTask DisposeAsync()
    {
        await _creating.DisposeAsync();
        await _watching.DisposeAsync();
    }

    private async Task<int> WriteAsync(TimeSpan pause)
    {
        int acknowledged = 0;
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                await _creating.CreateAsync(_root / "a-", mode: CreateMode.PersistentSequential);
                acknowledged++;
                await Pace.WaitAsync(pause);
            }
            catch (CoordinationException)
            {
                // It is there or not; the watcher must agree.
            }
        }

        // The last of all: what came before it was told before it.
        while (true)
        {
            try
            {
                await _creating.EnsurePathAsync(_root / "last");
                return acknowledged + 1;
            }
            catch (CoordinationException)
            {
                await Pace.WaitAsync(pause);
            }
        }
    }

    private async Task<IReadOnlyList<string>> ListAsync()
    {
        IReadOnlyList<string> names = [];
        await ClusterWork.InsistAsync(async () =>
        {
            await _watching.SyncAsync(_root);
            names = (await _watching.GetChildrenAsync(_root)).Names;
        });
        return names;
    }

    private async Task ReadAsync()
    {
        var options = new WatchOptions { Recursive = true, BufferedEvents = 1 << 20 };
        Zxid last = default;
        await foreach (WatchEvent change in _watching.WatchAsync(_root, options))
        {
            string name = change.Path.Name.ToString();
            if (change.Type == WatchEventType.Armed)
                _armed.TrySetResult();
            else if (change.Coalesced)
                _found.UnionWith(await ListAsync());
            else if (change.Type == WatchEventType.NodeCreated)
                Assert.True((_seen.Add(name) && change.Zxid > last) || _found.Contains(name), $"{change} came again.");
            last = change.Zxid ?? last;
            _seen.UnionWith(_found);
            if (_seen.Contains("last"))
                _told.TrySetResult();
        }
    }
}
