using Coordination.Recipes.WaitingLine;

namespace Coordination.Recipes.Queues;

/// <summary>
/// The first two in a line at a queue. Only they watch the queue, and each of them may take what is there; the others
/// watch those before them. One client uses one object for all its places in a line, so that a contender that is slow,
/// stuck or dead holds the client up only once.
/// </summary>
/// <remarks>
/// <para><b>The first is slow.</b> The two try for the same thing, so the one that is farther from the server could
/// lose for ever. Once it has lost twice it writes its znode, and the second holds back for a while. With each further
/// loss it writes its znode again, and the while begins anew.</para>
/// <para><b>Both are stuck.</b> A process whose threads are all blocked keeps its session, and so its places in line,
/// but does nothing there. So each contender behind the two looks now and then, the farther back the more rarely. If
/// the same work is left undone for too long, all before it count as gone.</para>
/// </remarks>
internal sealed class HeadOfLine(ContenderLine line, string label)
{
    /// <summary>How many of those in line watch the queue itself.</summary>
    public const int Size = 2;

    private const int MostMisses = 2;

    // A few round trips over a slow connection; the first may be paused or dead.
    private static readonly TimeSpan PatienceWithSlow = TimeSpan.FromSeconds(1);

    // Much longer than a slow contender takes: one that is passed without need loses its turn.
    private static readonly TimeSpan PatienceWithStuck = TimeSpan.FromSeconds(10);

    // Between two looks anything may have happened: the work may be new, or nobody could do it, as there was no quorum.
    // So those that seem stuck get as long as this to show that they are not.
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private readonly Lock _sync = new();
    private readonly HashSet<string> _passed = new(StringComparer.Ordinal);
    private SlowFirst? _slow;
    private (string? First, string? Work) _seen;
    private long _since;
    private long? _suspectedSince;

    /// <summary>Another contender was quicker.</summary>
    public void Miss(Contender mine)
    {
        if (++mine.MissCount >= MostMisses)
            line.Touch(mine, mine.MissCount - MostMisses);
    }

    /// <summary>Whether the second holds back for a slow first. Then it watches the first.</summary>
    public async ValueTask<bool> HoldsBackAsync(
        IReadOnlyList<string> children, Contender mine, WatchSet watches, CancellationToken cancellationToken)
    {
        if (FirstInLine.Decide(children, mine.Name, permits: 1, label) is not { IsWaiting: true } behind)
            return false;
        string first = behind.Watch[0];
        ZPath path = line.Parent / first;
        Stat? stat = await line.Client.ExistsAsync(path, options: null, cancellationToken).ConfigureAwait(false);
        if (stat is not { Version: > 0 and int version } || HadItsTime(first, version))
            return false;
        watches.FireAfter(PatienceWithSlow);
        return await watches.ArmAsync(path, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Returns the names below the queue without the contenders that this client no longer waits
    /// for.</summary>
    public IReadOnlyList<string> WithoutPassed(IReadOnlyList<string> children, Contender mine)
    {
        lock (_sync)
        {
            if (_passed.Count == 0)
                return children;
            _passed.IntersectWith(children);
            return [.. children.Where(name => name == mine.Name || !_passed.Contains(name))];
        }
    }

    /// <summary>Waits behind the first two; null if the contender has to look again.</summary>
    /// <param name="mine">The contender.</param>
    /// <param name="children">The names below the queue.</param>
    /// <param name="work">What the first two could do now; null for nothing.</param>
    /// <param name="watches">Takes the watches.</param>
    /// <param name="before">The nearest before the contender, which it watches.</param>
    /// <param name="cancellationToken">Ends the looking.</param>
    public async ValueTask<Turn?> WaitBehindAsync(
        Contender mine, IReadOnlyList<string> children, string? work, WatchSet watches, IReadOnlyList<string> before,
        CancellationToken cancellationToken)
    {
        List<ContenderName> all = AllBefore(mine, children);
        if (AreStuck(all, work))
            return null;
        watches.FireAfter(_suspectedSince is null ? PatienceWithStuck * (all.Count - Size + 1) : Grace);
        return await watches.ArmAllAsync(line.Parent, before, cancellationToken).ConfigureAwait(false);
    }

    /// <summary>Returns the names of the first two in line to a contender that waits behind them.</summary>
    public (string First, string Second) FirstTwo(Contender mine, IReadOnlyList<string> children)
    {
        List<ContenderName> all = AllBefore(mine, children);
        all.Sort(ContenderName.ByEntry);
        return (all[0].Text, all[1].Text);
    }

    private bool HadItsTime(string first, int version)
    {
        TimeProvider clock = line.Client.TimeProvider;
        SlowFirst? seen = Volatile.Read(ref _slow);
        if (seen?.Name == first && seen.Version == version)
            return clock.GetElapsedTime(seen.Since) >= PatienceWithSlow;
        Volatile.Write(ref _slow, new SlowFirst(first, version, clock.GetTimestamp()));
        return false;
    }

    /// <summary>Whether all before the contender have left the same work undone for too long; they are passed then.
    /// </summary>
    private bool AreStuck(List<ContenderName> all, string? work)
    {
        TimeProvider clock = line.Client.TimeProvider;
        string first = all.Aggregate(static (one, other) => other.IsBefore(one) ? other : one).Text;
        lock (_sync)
        {
            if (_seen != (first, work))
            {
                _seen = (first, work);
                _since = clock.GetTimestamp();
                _suspectedSince = null;
                return false;
            }

            if (work is null || clock.GetElapsedTime(_since) < PatienceWithStuck)
                return false;
            // A contender that waited for longer than it meant to has not looked since, or could not.
            if (_suspectedSince is not { } suspected || clock.GetElapsedTime(suspected) > 2 * Grace)
                _suspectedSince = suspected = clock.GetTimestamp();
            if (clock.GetElapsedTime(suspected) < Grace)
                return false;
            _suspectedSince = null;
            _passed.UnionWith(all.Select(static name => name.Text));
            return true;
        }
    }

    private List<ContenderName> AllBefore(Contender mine, IReadOnlyList<string> children)
    {
        var all = new List<ContenderName>();
        if (!ContenderName.TryParse(mine.Name, [label], out ContenderName own))
            return all;
        foreach (string child in children)
        {
            if (ContenderName.TryParse(child, [label], out ContenderName other) && other.IsBefore(own))
                all.Add(other);
        }

        return all;
    }

    /// <summary>A first in line that has written its znode, as it is slow.</summary>
    private sealed record SlowFirst(string Name, int Version, long Since);
}
