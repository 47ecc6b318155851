using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

public sealed class UniformBucketTests
{
    private const string Text = """
        device 0 a
        device 1 b
        device 2 c
        device 3 d
        type 0 osd
        type 1 host
        type 2 root
        host old { id -1 alg uniform item a weight 2.0 item b weight 2.0 item c weight 2.0 }
        host new { id -2 alg straw2 item d }
        root default { id -3 alg straw2 item old item new }

        """;

    [Theory, InlineData("remove"), InlineData("move"), InlineData("update")]
    public void The_siblings_of_a_device_that_leaves_weigh_nothing_until_one_is_reweighted(string edit)
    {
        CrushMapEditor editor = CrushText.Compile(Text).Edit();

        CrushMap without = (edit switch
        {
            "remove" => editor.Remove("a"),
            "move" => editor.Move("a", ("host", "new")),
            _ => editor.UpdateDevice(0, 2.0, "a", ("host", "new")),
        }).ToMap();
        CrushMap mended = editor.Reweight("b", 2.0).ToMap();

        Assert.Equal([0u, 0u], WeightsOf(without, "old"));
        Assert.Equal(0u, WeightsOf(without, "default")[0]);
        Assert.Equal([2u << 16, 2u << 16], WeightsOf(mended, "old"));
        Assert.Equal(4u << 16, WeightsOf(mended, "default")[0]);
    }

    [Fact]
    public void A_weight_set_is_mended_when_each_sibling_is_reweighted()
    {
        CrushMapEditor editor = CrushText.Compile(
            Text + "choose_args 0 { { bucket_id -3 weight_set [ [ 6.0 1.0 ] ] } }").Edit().Remove("a");

        CrushMap one = editor.Reweight("b", 2.0).ToMap();
        CrushMap each = editor.Reweight("c", 2.0).ToMap();

        Assert.Equal(2u << 16, one.FindWeightSet(0)?[-3]?.WeightsAt(0)[0]);
        Assert.Equal(4u << 16, each.FindWeightSet(0)?[-3]?.WeightsAt(0)[0]);
    }

    private static uint[] WeightsOf(CrushMap map, string bucket) =>
        Assert.IsType<Bucket>(map.FindBucket(bucket)).ItemWeights.ToArray();
}
