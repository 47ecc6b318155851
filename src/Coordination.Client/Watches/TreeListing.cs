using Coordination.Calls;
using Coordination.Internal;
using Coordination.Requests;
using Coordination.Work;

namespace Coordination.Watches;

/// <summary>
/// A znode or a subtree, read while it may be changing. Its parts were read at different moments. Each part remembers
/// how many events came before it. So the client can tell events that the part already includes from later ones.
/// </summary>
internal sealed class TreeListing
{
    private const int BatchSize = 256;

    private readonly Dictionary<string, long> _eventsBefore = new(StringComparer.Ordinal);
    private readonly List<ListedZnode> _znodes = [];
    private readonly List<ZPath> _vanished = [];
    private readonly List<(ZPath Path, ErrorCode Code)> _refused = [];
    private readonly bool _isWhole; // It must have every znode, also the root.
    private bool _isReadOneByOne;

    private TreeListing(ZPath root, bool isWhole) => (Root, _isWhole) = (root, isWhole);

    public ZPath Root { get; }

    /// <summary>The existing znodes, in path order.</summary>
    public IReadOnlyList<ListedZnode> Znodes => _znodes;

    /// <summary>
    /// Znodes that their parents still listed, but that were gone when they were read. Their deletion is an event, but
    /// nothing shows what they were before.
    /// </summary>
    public IReadOnlyList<ZPath> Vanished => _vanished;

    /// <summary>Whether the listing stopped, because there were too many znodes or nobody needs it.</summary>
    public bool IsCutShort { get; private set; }

    /// <summary>If the root is missing: it did not exist after this change. Null if unknown.</summary>
    public Zxid? MissingSince { get; set; }

    /// <summary>The newest change that a part includes.</summary>
    public Zxid Zxid { get; private set; }

    /// <summary>Whether an event at this path came before the path was read, so that the listing includes it.</summary>
    /// <param name="path">The event's path.</param>
    /// <param name="number">The event's number among all events of the client, from 1.</param>
    public bool Shows(ZPath path, long number) =>
        _eventsBefore.TryGetValue(path.Value, out long before) && number <= before;

    /// <summary>Reads all znodes of a stream. It stops if the stream ends.</summary>
    /// <exception cref="CoordinationException">The root could not be read.</exception>
    /// <exception cref="ObjectDisposedException">The client has ended.</exception>
    public static ValueTask<TreeListing> ReadWholeAsync(ClientCore core, WatchStream stream) =>
        new TreeListing(stream.FullPath, isWhole: true).ReadAsync(core, stream.IsRecursive, _ => stream.Watch is null);

    /// <summary>Reads the znodes of a watch. It stops if there are more than <paramref name="most"/>.</summary>
    /// <inheritdoc cref="ReadWholeAsync" path="/exception" />
    public static ValueTask<TreeListing> ReadAtMostAsync(ClientCore core, SharedWatch watch, int most) =>
        new TreeListing(watch.Path, isWhole: false).ReadAsync(core, watch.IsRecursive, known => known > most);

    /// <summary>Stands in for the listing of a subtree that is too large to be read.</summary>
    public static async ValueTask<TreeListing> CutShortAsync(ClientCore core, ZPath root)
    {
        var listing = new TreeListing(root, isWhole: false) { IsCutShort = true };
        await listing.ReadOneAsync(core).ConfigureAwait(false);
        return listing;
    }

    private async ValueTask<TreeListing> ReadAsync(ClientCore core, bool isRecursive, Func<int, bool> stopsAt)
    {
        if (isRecursive)
            await ReadTreeAsync(core, stopsAt).ConfigureAwait(false);
        else
            await ReadOneAsync(core).ConfigureAwait(false);
        _znodes.Sort(static (left, right) => left.Path.CompareTo(right.Path));
        return this;
    }

    private async ValueTask ReadOneAsync(ClientCore core)
    {
        Answered<ExistsResponse> answered = await core.Caller.ReadAsync<ExistsRequest, ExistsResponse,
            Answered<ExistsResponse>>(
            new ExistsRequest(Root), Root, Projections.Raw, options: null, CancellationToken.None).ConfigureAwait(
                false);
        if (answered.Answer.Code != ErrorCode.NoNode && answered.Error is { } error)
            throw error;
        Note(Root, answered.Answer.Code, answered.Answer.Body?.Stat, answered.EventsBefore);
        Zxid = answered.Answer.Zxid;
    }

    private async ValueTask ReadTreeAsync(ClientCore core, Func<int, bool> stopsAt)
    {
        var unread = new Queue<ZPath>([Root]);
        int attempt = 0;
        while (unread.Count > 0 && !IsCutShort)
        {
            ZPath[] batch = TakeBatch(unread);
            if (_isReadOneByOne || !await TryReadTogetherAsync(core, batch, unread).ConfigureAwait(false))
                await ReadOneByOneAsync(core, batch, unread).ConfigureAwait(false);
            int refused = _refused.Count;
            attempt = refused < batch.Length ? 0 : attempt;
            PutRefusedBack(unread, attempt);
            if (refused > 0)
                await core.Clock.DelayAsync(WatchRetries.Delay(attempt++, core.DrawJitter())).ConfigureAwait(false);
            IsCutShort = stopsAt(_znodes.Count + unread.Count);
        }
    }

    // A busy server refuses some reads of every large listing. One that began anew after each refusal would never end.
    private void PutRefusedBack(Queue<ZPath> unread, int attempt)
    {
        foreach ((ZPath path, ErrorCode code) in _refused)
            unread.Enqueue(MayGoOn(path, code, attempt) ? path : throw CoordinationException.For(code, path));
        _refused.Clear();
    }

    // After any other failure the caller begins anew or gives up. If the root was refused, it has lost nothing.
    private bool MayGoOn(ZPath path, ErrorCode code, int attempt) =>
        path != Root && WatchRetries.IsDueForPart(code, attempt);

    /// <summary>
    /// Reads several znodes in one request. Returns false if that is impossible: Apache ZooKeeper's multi-read lists
    /// children without their parent's stat, or the request or its answer is too long.
    /// </summary>
    private async ValueTask<bool> TryReadTogetherAsync(ClientCore core, ZPath[] batch, Queue<ZPath> unread)
    {
        var reads = new DivisibleReads(batch.Select(static path => (IRequest)new GetChildrenRequest(path)));
        Answered<MultiResponse> answered;
        try
        {
            answered = await core.Caller.ReadAsync<MultiReadRequest, MultiResponse, Answered<MultiResponse>>(
                new MultiReadRequest(reads), Root, Projections.Whole, options: null, CancellationToken.None)
                .ConfigureAwait(false);
        }
        catch (RequestRejectedException tooLong)
            when (tooLong.Code is ErrorCode.MarshallingError or ErrorCode.BadArguments)
        {
            return false;
        }
        catch (CoordinationException lost) when (lost.Code == ErrorCode.ConnectionLoss && _isWhole && batch.Length > 1)
        {
            _isReadOneByOne = true; // The next batch would break connections too.
            return false;
        }
        catch (CoordinationException refused) when (MayGoOn(batch[0], refused.Code, attempt: 0))
        {
            _refused.AddRange(batch.Select(path => (path, refused.Code)));
            return true;
        }

        IReadOnlyList<OperationResult> results = answered.Answer.Body!.Results; // Not null: there is no error.
        if (results.Count != batch.Length)
            throw CoordinationException.For(ErrorCode.MarshallingError, Root);
        _isReadOneByOne = results.Any(static result => result.Body is GetChildrenResponse body && body.Stat == default);
        if (_isReadOneByOne)
            return false;

        Zxid = answered.Answer.Zxid;
        for (int i = 0; i < batch.Length; i++)
            NoteChildren(batch[i], results[i].Code, results[i].Body, answered.EventsBefore, unread);
        return true;
    }

    private async ValueTask ReadOneByOneAsync(ClientCore core, ZPath[] batch, Queue<ZPath> unread)
    {
        ValueTask<Answered<GetChildrenResponse>>[] reads =
        [
            .. batch.Select(path => core.Caller.ReadAsync<GetChildrenRequest, GetChildrenResponse,
                Answered<GetChildrenResponse>>(
                new GetChildrenRequest(path), path, Projections.Raw, options: null, CancellationToken.None)),
        ];
        for (int i = 0; i < batch.Length; i++)
        {
            try
            {
                Answered<GetChildrenResponse> answered = await reads[i].ConfigureAwait(false);
                Zxid = answered.Answer.Zxid;
                NoteChildren(batch[i], answered.Answer.Code, answered.Answer.Body, answered.EventsBefore, unread);
            }
            catch (CoordinationException refused) when (refused.Code == ErrorCode.ThrottledOp)
            {
                _refused.Add((batch[i], refused.Code)); // Too many requests wait in this client.
            }
        }
    }

    private void NoteChildren(ZPath path, ErrorCode code, Response? answer, long eventsBefore, Queue<ZPath> unread)
    {
        // A znode without read permission is still listed. After any other error its children would be missing.
        bool isKnown = code is ErrorCode.Ok or ErrorCode.NoNode
            || (code == ErrorCode.NoAuth && (path != Root || !_isWhole));
        if (!isKnown)
        {
            _refused.Add((path, code));
            return;
        }

        var body = answer as GetChildrenResponse;
        Note(path, code, body?.Stat, eventsBefore);
        if (body is null)
            return;
        string prefix = path.IsRoot ? "/" : path.Value + "/";
        foreach (string name in body.Children)
            unread.Enqueue(ZPath.Trusted(prefix + name));
    }

    // A znode without read permission is listed without its stat. A znode may be deleted after its parent listed it.
    // Then the listing includes no event at its path, as only the event tells of the deletion.
    private void Note(ZPath path, ErrorCode code, Stat? stat, long eventsBefore)
    {
        if (code != ErrorCode.NoNode || path == Root)
            _eventsBefore[path.Value] = eventsBefore;
        if (code != ErrorCode.NoNode)
            _znodes.Add(new ListedZnode(path, stat));
        else if (path != Root)
            _vanished.Add(path);
    }

    private static ZPath[] TakeBatch(Queue<ZPath> unread)
    {
        var batch = new ZPath[Math.Min(unread.Count, BatchSize)];
        for (int i = 0; i < batch.Length; i++)
            batch[i] = unread.Dequeue();
        return batch;
    }
}
