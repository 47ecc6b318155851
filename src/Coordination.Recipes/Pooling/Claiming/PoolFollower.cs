using System.Runtime.ExceptionServices;
using Coordination.Recipes.Pooling.Accounts;
using Coordination.Recipes.Pooling.Records;
using Coordination.Recipes.Snapshots;

namespace Coordination.Recipes.Pooling.Claiming;

/// <summary>
/// Keeps a <see cref="PoolBook"/> in step with the tree. Events are collected in the background; only
/// <see cref="CatchUpAsync"/> changes the book. What this process has written itself is not read again.
/// </summary>
internal sealed class PoolFollower : IAsyncDisposable
{
    // Events that may wait in the client and here. If there are more, the pool is read again.
    private const int MostInClient = 1 << 16;
    private const int MostHere = 1 << 20;

    private const int ReadsAtOnce = 1_000;

    private readonly ICoordinationClient _client;
    private readonly PoolBook _book;
    private readonly SliceOwners _owners;
    private readonly Action _wake;
    private readonly CancellationTokenSource _stop;
    private readonly EventBatches _events;
    private readonly Task _collecting;
    private readonly HashSet<ZPath> _unread = [];
    private readonly Lock _sync = new();
    private List<WatchEvent> _inbox = [];
    private Exception? _end;
    private Zxid _told;

    /// <param name="client">The client.</param>
    /// <param name="book">The book, which is empty.</param>
    /// <param name="wake">Called when events have come.</param>
    /// <param name="cancellationToken">Ends the following.</param>
    public PoolFollower(ICoordinationClient client, PoolBook book, Action wake, CancellationToken cancellationToken)
    {
        _client = client;
        _book = book;
        _owners = new SliceOwners(client, book.Paths.Slices);
        _wake = wake;
        _stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var watching = new WatchOptions
        {
            Recursive = true,
            IncludeExisting = true,
            IncludeProgress = true,
            HearsOwnSyncsOnly = true,
            BufferedEvents = MostInClient,
        };
        _events = new EventBatches(client, book.Paths.Root, watching, _stop.Token);
        _collecting = CollectAsync();
    }

    /// <summary>Whether everything that existed at the start is known.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>
    /// The change up to which everything is known. The book may show parts of later changes; of an account, these
    /// count only once this has come to <see cref="Account.ChangedAt"/>.
    /// </summary>
    public Zxid Settled { get; private set; }

    /// <summary>
    /// Takes the events that have come, and reads the znodes that they name. False if events were missed: then the book
    /// is of no use any more.
    /// </summary>
    /// <exception cref="RequestRejectedException">The client may not read a znode of the pool.</exception>
    /// <exception cref="InvalidDataException">A later version of this library has written a znode.</exception>
    public async ValueTask<bool> CatchUpAsync()
    {
        foreach (WatchEvent change in TakeInbox())
        {
            if (change.Coalesced)
                return false;
            _owners.Note(change);
            Note(change);
        }

        // The parent of all slices comes last, so that it shows every process that has changed an account.
        ZPath[] unread = _unread.Count == 0 ? [] : [.. _unread, _book.Paths.Slices];
        foreach (ZPath[] batch in unread.Chunk(ReadsAtOnce))
            await ReadAsync(batch).ConfigureAwait(false);
        _unread.Clear();
        Settled = _told;
        return true;
    }

    /// <summary>A write at this path was refused or not answered: the znode is read again.</summary>
    public void Distrust(ZPath path) => _unread.Add(path);

    public async ValueTask DisposeAsync()
    {
        _stop.Cancel();
        await _collecting.ConfigureAwait(false);
        await _events.DisposeAsync().ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task CollectAsync()
    {
        try
        {
            while (await _events.ReadAsync(Add).ConfigureAwait(false))
                _wake();
        }
        catch (Exception end)
        {
            // The next call to catch up throws it.
            lock (_sync)
                _end = end;
            _wake();
        }
    }

    private void Add(WatchEvent change)
    {
        lock (_sync)
        {
            if (_inbox.Count < MostHere)
                _inbox.Add(change);
            else
                _inbox[^1] = change with { Coalesced = true };
        }
    }

    private List<WatchEvent> TakeInbox()
    {
        lock (_sync)
        {
            if (_end is not null)
                ExceptionDispatchInfo.Throw(_end);
            List<WatchEvent> taken = _inbox;
            _inbox = [];
            return taken;
        }
    }

    private void Note(WatchEvent change)
    {
        switch (change.Type)
        {
            case WatchEventType.Synced:
                IsComplete = true;
                _told = change.Zxid ?? _told;
                break;
            case WatchEventType.Progress:
                _told = change.Zxid ?? _told;
                break;
            case WatchEventType.NodeDeleted when _book.Paths.Find(change.Path).Part == PoolPart.Slice:
                // No slice ever gets the name of an earlier one.
                _unread.Remove(change.Path);
                _book.Put(change.Path, slice: null);
                break;
            case WatchEventType.Existing or WatchEventType.NodeCreated or WatchEventType.NodeDataChanged
                or WatchEventType.NodeDeleted:
                bool isKnown = change.Zxid is { } zxid && _book.Knows(change.Path, zxid);
                if (!isKnown && _book.Paths.Find(change.Path).Part != PoolPart.None)
                    _unread.Add(change.Path);
                break;
        }
    }

    private async ValueTask ReadAsync(ZPath[] paths)
    {
        ZNode?[] znodes = await PoolReads.AllAsync(_client, paths, _stop.Token).ConfigureAwait(false);
        foreach ((ZPath path, ZNode? znode) in paths.Zip(znodes))
        {
            if (path != _book.Paths.Slices)
                _book.Take(path, znode);
            else if (znode is { } parent)
                await _owners.CheckAsync(parent.Stat, _told, _stop.Token).ConfigureAwait(false);
        }
    }
}
