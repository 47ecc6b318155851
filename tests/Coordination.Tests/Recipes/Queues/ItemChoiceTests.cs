using Coordination.Recipes.Queues;
using FsCheck;
using FsCheck.Xunit;

namespace Coordination.Tests.Recipes.Queues;

public sealed class ItemChoiceTests
{
    [Property]
    public bool A_name_is_read_as_it_was_written(int priority, NonNegativeInt number, NonNegativeInt dueMs)
    {
        var name = new ItemName(priority, number.Get, dueMs.Get);

        return ItemName.TryParseItem(name.Item, out ItemName item) && item == name
            && ItemName.TryParseDead(name.Dead, out ItemName dead) && dead == name
            && ItemName.TryParseHeld(name.Held, out long held) && held == name.Number
            && !ItemName.TryParseItem(name.Dead, out _) && !ItemName.TryParseItem(name.Held, out _);
    }

    [Theory, InlineData(int.MinValue), InlineData(int.MaxValue)]
    public void The_greatest_numbers_are_read(int priority)
    {
        var name = new ItemName(priority, long.MaxValue, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds());

        Assert.True(ItemName.TryParseItem(name.Item, out ItemName read));
        Assert.Equal(name, read);
    }

    [Theory]
    [InlineData("item.0.1")]
    [InlineData("item.0.1.2.3")]
    [InlineData("item.0.-1.0")]
    [InlineData("item.x.1.0")]
    [InlineData("item.0.1.253402300800000")]
    [InlineData("item")]
    [InlineData("item.0.1.")]
    [InlineData("items.0.1.0")]
    [InlineData("item.0..0")]
    [InlineData("item.0.007.0")]
    [InlineData("item.0.1.00")]
    [InlineData("item.-0.1.0")]
    [InlineData("item.+1.1.0")]
    [InlineData("item.0.1.0x")]
    [InlineData("item.2147483648.1.0")]
    [InlineData("item.0.9223372036854775808.0")]
    [InlineData("item.0.18446744073709551617.0")]
    [InlineData("_c_x-take-0000000001")]
    public void Strangers_are_no_items(string name)
    {
        Assert.False(ItemName.TryParseItem(name, out _));
        Assert.Equal(default, ItemChoice.Of([name], nowMs: 0));
        Assert.Equal(0, ItemChoice.Count([name]));
    }

    /// <summary>One after the other, by the least priority and then the least number; or who comes next is told when.
    /// </summary>
    [Property]
    public bool All_that_are_free_and_due_are_taken_in_order(
        NonEmptyArray<(byte Priority, byte Due, bool IsHeld)> drawn, byte now)
    {
        (ItemName Name, bool IsHeld)[] items =
            [.. drawn.Get.Select((one, index) => (new ItemName(one.Priority % 3, index, one.Due), one.IsHeld))];
        List<string> children = [.. items.Select(one => one.Name.Item)];
        children.AddRange(items.Where(one => one.IsHeld).Select(one => one.Name.Held));
        ItemName[] expected =
        [
            .. items.Where(one => !one.IsHeld && one.Name.DueMs <= now).Select(one => one.Name)
                .OrderBy(name => name.Priority).ThenBy(name => name.Number),
        ];

        foreach (ItemName next in expected)
        {
            if (ItemChoice.Of(children, now) != new ItemChoice(next, null))
                return false;
            children.Add(next.Held);
        }

        long? due = items.Where(one => !one.IsHeld && one.Name.DueMs > now).Min(one => (long?)one.Name.DueMs);
        return ItemChoice.Of(children, now) == new ItemChoice(null, due) && ItemChoice.Count(children) == items.Length;
    }
}
