using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

/// <summary>An encoded map of crushtool can have one name for several items.</summary>
public sealed class SharedNameTests
{
    [Fact]
    public void A_shared_name_passes_to_the_lowest_id_that_is_left()
    {
        CrushMapEditor editor = ThreeOfOneName().Edit();

        int?[] ids = [.. Enumerable.Range(0, 3).Select(_ => IdOf(editor.Remove("osd.0")))];

        Assert.Equal([1, 2, null], ids);
    }

    [Fact]
    public void A_shared_name_does_not_pass_to_a_renamed_item()
    {
        CrushMapEditor editor = ThreeOfOneName().Edit();

        editor.UpdateDevice(1, 1.0, "other", ("root", "r")).Remove("osd.0");

        Assert.Equal(2, IdOf(editor));
    }

    private static int? IdOf(CrushMapEditor editor) =>
        editor.ToMap().ItemNames.TryGetId("osd.0", out int id) ? id : null;

    private static CrushMap ThreeOfOneName()
    {
        byte[] encoded = CrushBinary.Encode(
            new CrushMapBuilder("root").Add("root", "r", root => root.Device(0).Device(1).Device(2)).Build());
        "osd.0"u8.CopyTo(encoded.AsSpan(encoded.AsSpan().IndexOf("osd.1"u8)));
        "osd.0"u8.CopyTo(encoded.AsSpan(encoded.AsSpan().IndexOf("osd.2"u8)));
        return CrushBinary.Decode(encoded);
    }
}
