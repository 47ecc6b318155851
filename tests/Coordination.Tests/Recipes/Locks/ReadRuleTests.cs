using Coordination.Recipes.Locks;
using Coordination.Recipes.WaitingLine;
using FsCheck;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Locks;

public sealed class ReadRuleTests
{
    [Property]
    public bool Either_one_writer_holds_or_only_readers(NonEmptySet<int> writers, NonEmptySet<int> readers)
    {
        string[] children = [.. Line(writers.Get, readers.Get)];
        int writing = children.Count(mine => IsWriter(mine) && IsGranted(children, mine));
        int reading = children.Count(mine => !IsWriter(mine) && IsGranted(children, mine));

        return writing == 0 ? reading > 0 : writing == 1 && reading == 0;
    }

    [Fact]
    public void A_reader_waits_for_the_last_writer_before_it()
    {
        string[] children =
            ["__WRIT__0000000001", "__READ__0000000002", "__WRIT__0000000003", "__READ__0000000004"];

        Turn turn = ReadRule.Decide(children, children[3], out string? head);

        Assert.Equal(["__WRIT__0000000003"], turn.Watch);
        Assert.Null(head);
    }

    [Fact]
    public void A_reader_behind_the_first_writer_alone_may_be_let_in_by_it()
    {
        string[] children = ["__WRIT__0000000001", "__READ__0000000002", "__READ__0000000004"];

        Turn turn = ReadRule.Decide(children, children[2], out string? head);

        Assert.Equal(["__WRIT__0000000001"], turn.Watch);
        Assert.Equal("__WRIT__0000000001", head);
    }

    [Fact]
    public void A_writer_behind_a_reader_is_not_the_head_in_any_order_of_the_names()
    {
        string[] children = ["__READ__0000000003", "__WRIT__0000000002", "__READ__0000000001"];

        ReadRule.Decide(children, children[0], out string? head);
        ReadRule.Decide([.. children.Order(StringComparer.Ordinal)], children[0], out string? sortedHead);

        Assert.Null(head);
        Assert.Null(sortedHead);
    }

    private static IEnumerable<string> Line(IEnumerable<int> writers, IEnumerable<int> readers) =>
        writers.Select(s => FormattableString.Invariant($"__WRIT__{2L * (s / 4):D10}"))
            .Concat(readers.Select(s => FormattableString.Invariant($"__READ__{(2L * (s / 4)) + 1:D10}"))).Distinct();

    private static bool IsWriter(string name) => name.StartsWith("__WRIT__", StringComparison.Ordinal);

    private static bool IsGranted(string[] children, string mine)
    {
        Turn turn = IsWriter(mine)
            ? FirstInLine.Decide(children, mine, permits: 1, LockKind.Writing.LineLabels)
            : ReadRule.Decide(children, mine, out _);
        return turn.IsGranted;
    }
}
