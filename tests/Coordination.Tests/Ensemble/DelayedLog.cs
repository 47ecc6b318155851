using Coordination.Ensemble;
using Coordination.Tree.Commands;

namespace Coordination.Tests.Ensemble;

/// <summary>A log that orders later, when the test says so: what a replicated one does to an ensemble.</summary>
internal sealed class DelayedLog(SteppedTime time) : ICommandLog
{
    private readonly Queue<(Command Command, object? Origin)> _proposed = new();
    private readonly Queue<object> _syncs = new();
    private long _zxid;

    public bool OrdersAtOnce => false;

    public int ProposedCount => _proposed.Count;

    public int SyncCount => _syncs.Count;

    /// <inheritdoc />
    public bool IsBusy { get; set; }

    /// <summary>Whether it has a reserve while it is busy.</summary>
    public bool KeepsReserve { get; set; }

    bool ICommandLog.HasReserve => KeepsReserve || !IsBusy;

    /// <summary>Whether commands cannot be encoded, as if a list of the application threw.</summary>
    public bool Throws { get; set; }

    /// <summary>The number of commands and syncs that fail next, as if the heap were full.</summary>
    public int WithoutMemory { get; set; }

    public bool TryOrder(in Command command, object? origin, out Zxid zxid, out long timeMs)
    {
        if (Throws)
            throw new InvalidOperationException("The list was changed.");
        RequireMemory();
        _proposed.Enqueue((command, origin));
        (zxid, timeMs) = (Zxid.None, 0);
        return false;
    }

    public bool TrySync(object origin)
    {
        RequireMemory();
        _syncs.Enqueue(origin);
        return false;
    }

    /// <summary>Commits what was proposed, the oldest first, and runs what is posted.</summary>
    public void Commit(CoordinationEnsemble ensemble, int count = int.MaxValue)
    {
        var batch = new List<LoggedCommand>();
        while (count-- > 0 && _proposed.TryDequeue(out (Command Command, object? Origin) next))
        {
            Command placed = next.Command with
            {
                Zxid = new Zxid(++_zxid),
                TimeMs = time.GetUtcNow().ToUnixTimeMilliseconds(),
            };
            batch.Add(new LoggedCommand(placed, next.Origin));
        }

        ensemble.Apply(batch.ToArray());
        time.RunPosted();
    }

    /// <summary>Commits all, the newest first: it came to the leader by another way.</summary>
    public void CommitLastFirst(CoordinationEnsemble ensemble)
    {
        foreach ((Command Command, object? Origin) last in Empty().Reverse())
            _proposed.Enqueue(last);
        Commit(ensemble);
    }

    /// <summary>Commits the newest; the others wait on.</summary>
    public void CommitLast(CoordinationEnsemble ensemble)
    {
        (Command Command, object? Origin)[] all = Empty();
        _proposed.Enqueue(all[^1]);
        Commit(ensemble);
        foreach ((Command Command, object? Origin) waiting in all[..^1])
            _proposed.Enqueue(waiting);
    }

    /// <summary>Loses what was proposed, as a leader does that is deposed.</summary>
    public void Lose() => _proposed.Clear();

    /// <summary>Says of the oldest that it has no place, and never will.</summary>
    public void Refuse(CoordinationEnsemble ensemble)
    {
        ensemble.Refuse(_proposed.Dequeue().Origin);
        time.RunPosted();
    }

    /// <summary>Says of the oldest sync that it will not be done.</summary>
    public void RefuseSync(CoordinationEnsemble ensemble)
    {
        ensemble.Refuse(_syncs.Dequeue());
        time.RunPosted();
    }

    /// <summary>Says of the oldest that it may be committed or not.</summary>
    public void Lose(CoordinationEnsemble ensemble)
    {
        ensemble.Lose(_proposed.Peek().Origin);
        time.RunPosted();
    }

    /// <summary>Proposes the last command once more, which no log may do.</summary>
    public void Repeat() => _proposed.Enqueue(_proposed.Last());

    public void CompleteSync(CoordinationEnsemble ensemble)
    {
        ensemble.CompleteSync(_syncs.Dequeue());
        time.RunPosted();
    }

    private (Command Command, object? Origin)[] Empty()
    {
        (Command Command, object? Origin)[] all = [.. _proposed];
        _proposed.Clear();
        return all;
    }

    private void RequireMemory()
    {
        if (WithoutMemory == 0)
            return;
        WithoutMemory--;
        throw new InsufficientMemoryException(); // .NET throws its base class.
    }
}
