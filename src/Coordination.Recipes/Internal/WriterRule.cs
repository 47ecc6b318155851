using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Internal;

/// <summary>
/// Says when it is a writer's turn: it is the first in line, or the first has not moved for too long. Each place in
/// line has its own rule.
/// </summary>
internal sealed class WriterRule(ContenderLine line) : ITurnRule
{
    /// <summary>What the names of those in line carry before their number.</summary>
    public const string Label = "write-";

    /// <summary>How long the first in line may stay: a few round trips over a slow connection.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    /// <summary>How long writers ignore the line after that.</summary>
    public static readonly TimeSpan Impatience = TimeSpan.FromSeconds(5);

    private string? _first;
    private long _since;

    /// <summary>False: versions keep the writes apart.</summary>
    public bool GrantsPlace => false;

    /// <summary>The length of the line when it passed the first, which did not move; 0 if it has not.</summary>
    public int StuckCount { get; private set; }

    public async ValueTask<Turn?> LookAsync(
        Contender mine, WatchSet watches, CancellationToken cancellationToken)
    {
        if (await line.ChildrenAsync(mine, cancellationToken).ConfigureAwait(false) is not { } children)
            return Turn.Gone;
        Turn decision = FirstInLine.Decide(children, mine.Name, permits: 1, Label);
        if (!decision.IsWaiting)
            return decision;

        TimeProvider clock = line.Client.TimeProvider;
        string? first = First(children);
        if (first != _first)
            (_first, _since) = (first, clock.GetTimestamp());
        else if (clock.GetElapsedTime(_since) >= Patience)
        {
            StuckCount = children.Count;
            return Turn.Granted;
        }

        watches.FireAfter(Patience);
        return await watches.ArmAllAsync(line.Parent, decision.Watch, cancellationToken).ConfigureAwait(false);
    }

    private static string? First(IReadOnlyList<string> children)
    {
        ContenderName? first = null;
        foreach (string child in children)
        {
            if (ContenderName.TryParse(child, [Label], out ContenderName name)
                && (first is null || name.IsBefore(first.Value)))
                first = name;
        }

        return first?.Text;
    }
}
