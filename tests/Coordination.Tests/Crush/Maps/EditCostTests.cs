using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

public sealed class EditCostTests
{
    [Fact]
    public void A_reweight_with_a_weight_set_allocates_in_proportion_to_the_map()
    {
        long small = BytesOfReweight(hosts: 250);

        long large = BytesOfReweight(hosts: 2000);

        Assert.InRange(large, small, 2 * 8 * small);
    }

    private static long BytesOfReweight(int hosts)
    {
        CrushMap plain = LayeredMap.Build(hosts,
            new MapLayer("host", BucketAlgorithm.Straw2, 1), new MapLayer("root", BucketAlgorithm.Straw2, 0));
        CrushMapEditor editor = CrushText.Compile(
            CrushText.Decompile(plain) + "choose_args 0 { { bucket_id -1 weight_set [ [ 0.5 ] ] } }").Edit();
        return Allocations.Once(() => editor.Reweight("osd.1", 2.0));
    }
}
