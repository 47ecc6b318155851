using System.Text;
using Coordination.Internal;
using Coordination.Recipes.Internal;

namespace Coordination.Recipes.Barriers;

/// <summary>
/// The parties that were let into a double barrier together: the data of its znode. Each party is known by the
/// beginning of its znode's name, which is unique and the same in every session.
/// </summary>
internal sealed class BarrierRound(IReadOnlyCollection<string> parties)
{
    /// <summary>What the names of parties carry before their number.</summary>
    public const string Label = "party-";

    private const char EndOfLine = '\n';

    private readonly HashSet<string> _parties = new(parties, StringComparer.Ordinal);

    public IReadOnlyCollection<string> Parties => _parties;

    public static BarrierRound Parse(ReadOnlySpan<byte> data) =>
        new(Encoding.UTF8.GetString(data).Split(EndOfLine, StringSplitOptions.RemoveEmptyEntries));

    /// <summary>Returns the party that a znode's name belongs to; null if it is no party's.</summary>
    public static string? PartyOf(string name) =>
        name.IndexOf(Label, StringComparison.Ordinal) is var end and > 0 ? name[..(end + Label.Length)] : null;

    public byte[] ToData() => Encoding.UTF8.GetBytes(string.Join(EndOfLine, _parties));

    public bool Includes(string party) => _parties.Contains(party);

    /// <summary>Returns the znodes of the parties that were let in and have not left.</summary>
    public IEnumerable<string> Inside(IEnumerable<string> children) =>
        children.Where(name => PartyOf(name) is { } party && Includes(party));

    /// <summary>
    /// Decides for a party that waits. The next round begins when enough parties have come and all of this round have
    /// left; a party that comes meanwhile waits for the next. The last party to come sees that there are enough, so no
    /// other party need watch for more.
    /// </summary>
    /// <param name="children">The names of the znodes that stand, read after the round.</param>
    /// <param name="partyCount">The number of parties that have to come.</param>
    public Step Decide(IReadOnlyList<string> children, int partyCount)
    {
        // After a lost answer or a lost session one party may have two znodes for a while.
        var waiting = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (string name in children)
        {
            if (PartyOf(name) is { } party && !Includes(party))
                waiting[party] = name;
        }

        int enough = PlantedBugs.IsOn(PlantedRecipeBugs.BeginsTooEarly) ? partyCount - 1 : partyCount;
        if (waiting.Count < enough)
            return new Step(null, [], null);
        if (Inside(children).FirstOrDefault() is { } inside)
            return new Step(null, [], inside);
        string[] sorted = [.. waiting.Keys.Order(StringComparer.Ordinal)];
        return new Step(
            new BarrierRound([.. sorted.Take(DoubleBarrier.MostAdmitted)]),
            [.. sorted.Take(enough).Select(party => waiting[party])],
            null);
    }

    /// <summary>The next step of a party that waits. If all parts are empty, it only waits for the next round.
    /// </summary>
    /// <param name="Next">The round to write, which lets in the parties that have come; null for none.</param>
    /// <param name="Standing">
    /// The znodes that must still stand when the round is written: as many as parties have to come.
    /// </param>
    /// <param name="Watch">The znode whose deletion may make the next round possible; null for none.</param>
    internal readonly record struct Step(BarrierRound? Next, IReadOnlyList<string> Standing, string? Watch);
}
