using Coordination.Crush;

namespace Coordination.Tests.Crush.Codecs;

public sealed class ExactWeightTests
{
    [Theory]
    [InlineData(CephRelease.Tentacle, 1.819, 119209u, 119208u)]
    [InlineData(CephRelease.Pacific, 1.8194, 119236u, 119209u)]
    public void A_text_changes_a_weight_and_the_encoded_form_keeps_it(
        CephRelease release, double weight, uint exact, uint afterText)
    {
        CrushMap map = new CrushMapBuilder("root").Add("root", "r", root => root.Device(0, weight)).Build();

        CrushMap compiled = CrushText.Compile(CrushText.Decompile(map, release));
        CrushMap decoded = CrushBinary.Decode(CrushBinary.Encode(map, release));

        Assert.Equal(afterText, compiled.Buckets.Single().ItemWeights[0]);
        Assert.Equal(exact, decoded.Buckets.Single().ItemWeights[0]);
    }
}
