using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

public sealed class RemoveTests
{
    [Theory, InlineData(null), InlineData("ssd")]
    public void An_empty_bucket_stays_while_a_rule_starts_from_it(string? deviceClass)
    {
        CrushMapEditor editor = TwoRoots().Edit().AddReplicatedRule("r", "b", "device", deviceClass);

        var refusal = Assert.Throws<CrushEditException>(() => editor.Remove("b"));

        Assert.Equal("A rule starts from 'b'.", refusal.Message);
        Assert.Null(editor.RemoveRule("r").Remove("b").ToMap().FindBucket("b"));
    }

    [Fact]
    public void The_unused_argument_of_a_take_step_does_not_hide_its_bucket()
    {
        CrushMap map = TwoRoots();
        Assert.True(map.ItemNames.TryGetId("b", out int id));
        var rule = new Rule(RuleKind.Replicated, new(RuleOp.Take, id, 1), new(RuleOp.Emit));
        CrushMapEditor editor = map.Edit().AddRule("r", rule);

        Assert.Throws<CrushEditException>(() => editor.Remove("b"));
    }

    private static CrushMap TwoRoots() => new CrushMapBuilder("root")
        .Add("root", "a", root => root.Device(0, deviceClass: "ssd"))
        .Add("root", "b", _ => { })
        .Build();
}
