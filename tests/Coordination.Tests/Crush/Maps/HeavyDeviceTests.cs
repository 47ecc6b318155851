using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

public sealed class HeavyDeviceTests
{
    [Fact]
    public void Only_a_text_limits_the_weight_of_a_device_to_100()
    {
        CrushMap map = new CrushMapBuilder("root").Add("root", "r", root => root.Device(0, 120.0).Device(1)).Build()
            .Edit().Reweight("osd.1", 120.0).AddDevice(2, 120.0, "osd.2", ("root", "r")).ToMap();

        Assert.Equal(Weight.From(360), CrushBinary.Decode(CrushBinary.Encode(map)).FindBucket("r")?.Weight);
        Assert.Throws<CrushFormatException>(() => CrushText.Compile(CrushText.Decompile(map)));
    }
}
