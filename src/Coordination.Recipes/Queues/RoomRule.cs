using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Queues;

/// <summary>
/// Says when a contender that waits for room puts its items. As with <see cref="TakeRule"/>, the first two in line
/// watch the queue. The contender keeps its place until its items are put. The first two may need more room than
/// ever comes. So if they stay the same for long, a contender behind them takes room that it finds at one of its looks.
/// </summary>
/// <param name="line">The line.</param>
/// <param name="head">The first two in line.</param>
/// <param name="batch">The items.</param>
/// <param name="put">Puts the items; false if there is no room. It finds out by itself what came of a lost session.
/// </param>
internal sealed class RoomRule(ContenderLine line, HeadOfLine head, PutBatch batch, Func<ValueTask<bool>> put)
    : ITurnRule
{
    /// <summary>What the names of those in line carry before their number.</summary>
    public const string Label = "room-";

    // The first two may have many items to put: only an empty queue surely has room for them.
    private const string AnyPut = "put";

    // Less than the time between two looks of a contender that nothing wakes.
    private static readonly TimeSpan PatienceWithLarge = TimeSpan.FromSeconds(5);

    private (string First, string Second)? _firstTwo;
    private long _firstTwoSince;

    /// <summary>Whether the items are in the queue.</summary>
    public bool IsPut { get; private set; }

    public bool GrantsPlace => false;

    public async ValueTask<Turn?> LookAsync(
        Contender mine, WatchSet watches, CancellationToken cancellationToken)
    {
        if (IsPut)
            return Turn.Granted; // The place was lost after the items were put.
        if (await line.ChildrenAsync(mine, cancellationToken).ConfigureAwait(false) is not { } all)
            return Turn.Gone;
        IReadOnlyList<string> children = head.WithoutPassed(all, mine);
        Turn turn = FirstInLine.Decide(children, mine.Name, HeadOfLine.Size, Label);
        if (turn.IsWaiting)
        {
            string? work = children.Any(static name => ItemName.TryParseItem(name, out _)) ? null : AnyPut;
            if (HasStoodStill(mine, children) && work is null && batch.HasRoom(children))
                IsPut = await put().ConfigureAwait(false);
            if (IsPut)
                return Turn.Granted;
            return await head.WaitBehindAsync(mine, children, work, watches, turn.Watch, cancellationToken)
                .ConfigureAwait(false);
        }

        if (turn.IsGone)
            return Turn.Gone;
        if (!batch.HasRoom(children))
        {
            if (await watches.ListAsync(line.Parent, cancellationToken).ConfigureAwait(false) is not { } now)
                return Turn.Gone;
            return batch.HasRoom(now.Names) ? null : Turn.Waits;
        }

        if (await head.HoldsBackAsync(children, mine, watches, cancellationToken).ConfigureAwait(false))
            return Turn.Waits;
        IsPut = await put().ConfigureAwait(false);
        if (IsPut)
            return Turn.Granted;
        head.Miss(mine);
        return null;
    }

    private bool HasStoodStill(Contender mine, IReadOnlyList<string> children)
    {
        TimeProvider clock = line.Client.TimeProvider;
        (string First, string Second) firstTwo = head.FirstTwo(mine, children);
        if (_firstTwo != firstTwo)
            (_firstTwo, _firstTwoSince) = (firstTwo, clock.GetTimestamp());
        return clock.GetElapsedTime(_firstTwoSince) >= PatienceWithLarge;
    }
}
