using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

/// <summary>A uniform bucket with items has no shadow, so no tree of a device class can be made above it.</summary>
public sealed class LostShadowTests
{
    private static readonly Dictionary<string, Action<CrushMapEditor>> Edits = new()
    {
        ["class of a device"] = editor => editor.SetDeviceClass("osd.1", "ssd"),
        ["class of a subtree"] = editor => editor.SetSubtreeClass("old", "ssd"),
        ["class below another root"] = editor => editor.SetDeviceClass("osd.2", "ssd"),
        ["moved device"] = editor => editor.Move("osd.0", ("host", "empty")),
        ["updated device"] = editor => editor.UpdateDevice(0, 1.0, "osd.0", ("host", "empty")),
        ["added device"] = editor => editor.AddDevice(0, 1.0, "osd.0", ("host", "empty")),
        ["moved bucket"] = editor => editor.Move("new", ("rack", "bare")),
        ["added bucket"] = editor => editor.AddBucket("more", "host", ("rack", "bare")),
    };

    public static TheoryData<string> EditNames => [.. Edits.Keys];

    [Theory, MemberData(nameof(EditNames))]
    public void A_map_is_refused_if_a_rule_has_lost_its_start(string edit)
    {
        CrushMapEditor editor = MakeMap().Edit();
        Edits[edit](editor);

        var refusal = Assert.Throws<CrushEditException>(editor.ToMap);

        Assert.Contains("Rule 'fast' would lose its start 'default~ssd'", refusal.Message, StringComparison.Ordinal);
        Assert.Null(editor.RemoveRule("fast").ToMap().FindBucket("default~ssd"));
    }

    [Fact]
    public void A_later_edit_can_bring_the_start_back()
    {
        CrushMap map = new CrushMapBuilder("host", "root")
            .Add("root", "default", root => root
                .Add("host", "new", host => host.Device(0, deviceClass: "ssd"))
                .Add("host", "old", host => host.Device(1), BucketAlgorithm.Uniform))
            .ReplicatedRule("fast", "default", "host", "ssd").Build();

        CrushMap edited = map.Edit().SetDeviceClass("osd.1", "ssd").Move("osd.1", ("host", "new")).ToMap();

        Assert.Equal("default~ssd", edited.ItemNames[edited.FindRule(0)?.Steps[0].Arg1 ?? 0]);
    }

    [Theory, MemberData(nameof(EditNames))]
    public void The_edit_is_accepted_if_no_rule_takes_a_class(string edit)
    {
        CrushMapEditor editor = MakeMap().Edit().RemoveRule("fast");

        Edits[edit](editor);

        Assert.Null(editor.ToMap().FindBucket("default~ssd"));
    }

    [Fact]
    public void A_new_rule_may_take_a_bucket_with_the_id_of_a_lost_start()
    {
        CrushMap map = MakeMap();
        int lost = map.FindRule(0)?.Steps[0].Arg1 ?? 0;
        CrushMapEditor editor = map.Edit().SetDeviceClass("osd.1", "ssd").RemoveRule("fast");
        for (int i = 0; i < -lost; i++)
            editor.AddBucket($"more{i}", "root");
        string heir = Assert.IsType<string>(editor.ToMap().ItemNames[lost]);

        CrushMap edited = editor.AddReplicatedRule("new", heir, "host").ToMap();

        Assert.Equal(lost, edited.FindRule(0)?.Steps[0].Arg1);
    }

    [Fact]
    public void A_map_whose_rule_has_no_start_can_still_be_edited()
    {
        var rule = new Rule(RuleKind.Replicated, new(RuleOp.Take, -99), new(RuleOp.Emit));
        CrushMap broken = MakeMap().Edit().AddRule("lost", rule).ToMap();

        CrushMap edited = broken.Edit().SetDeviceClass("osd.0", "hdd").RemoveRule("lost").ToMap();

        Assert.Equal("hdd", edited.ClassOf(0));
    }

    // crushtool --set-subtree-class makes such a map: it sets classes and leaves the shadows as they are.
    [Fact]
    public void A_new_bucket_does_not_take_the_place_of_a_lost_start()
    {
        byte[] encoded = CrushBinary.Encode(new CrushMapBuilder("host", "rack", "root")
            .Add("root", "default", root => root
                .Add("host", "new", host => host.Device(0).Device(77, deviceClass: "ssd"))
                .Add("host", "old", host => host.Device(78), BucketAlgorithm.Uniform))
            .ReplicatedRule("fast", "default", "host", "ssd").Build());
        byte[] deviceAndClass = [77, 0, 0, 0, 0, 0, 0, 0];
        encoded[encoded.AsSpan().LastIndexOf(deviceAndClass)] = 78;
        CrushMapEditor editor = CrushBinary.Decode(encoded).Edit();

        var refusal = Assert.Throws<CrushEditException>(
            () => editor.Move("osd.0", ("host", "h"), ("rack", "r"), ("root", "default")).ToMap());

        Assert.Contains("'default~ssd'", refusal.Message, StringComparison.Ordinal);
    }

    private static CrushMap MakeMap() => new CrushMapBuilder("host", "rack", "root")
        .Add("root", "default", root => root
            .Add("host", "new", host => host.Device(0, deviceClass: "ssd"))
            .Add("host", "old", host => host.Device(1), BucketAlgorithm.Uniform)
            .Add("host", "empty", _ => { }, BucketAlgorithm.Uniform)
            .Add("rack", "bare", _ => { }, BucketAlgorithm.Uniform))
        .Add("root", "other", root => root.Device(2), BucketAlgorithm.Uniform)
        .ReplicatedRule("fast", "default", "host", "ssd")
        .Build();
}
