using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

public sealed class BuilderNameTests
{
    [Theory, InlineData("default"), InlineData("r1")]
    public void A_bucket_with_the_name_of_an_ancestor_is_refused(string name)
    {
        var refusal = Assert.Throws<CrushEditException>(() => Rack(rack => rack.Add("host", name, _ => { })));

        Assert.Equal($"'{name}' exists already.", refusal.Message);
    }

    [Theory, InlineData("default"), InlineData("r1")]
    public void A_device_with_the_name_of_an_ancestor_is_refused(string name) =>
        Assert.Throws<CrushEditException>(() => Rack(rack => rack.Device(0, name: name)));

    [Theory, InlineData("x", "x"), InlineData(null, "osd.0")]
    public void A_second_name_of_a_device_is_refused(string? first, string known)
    {
        var refusal = Assert.Throws<CrushEditException>(() => InTwoHosts(first, "y"));

        Assert.Equal($"Device 0 has the name '{known}' already, so it cannot be 'y'.", refusal.Message);
    }

    [Theory, InlineData(null, null, "osd.0"), InlineData("x", "x", "x"), InlineData("x", null, "x")]
    public void A_device_in_two_hosts_keeps_its_name(string? first, string? second, string expected)
    {
        CrushMap map = InTwoHosts(first, second);

        Assert.Equal(2, map.ParentsOf(0).Count());
        Assert.Equal(expected, map.ItemNames[0]);
    }

    private static CrushMap InTwoHosts(string? first, string? second) => Rack(rack => rack
        .Add("host", "h1", host => host.Device(0, name: first))
        .Add("host", "h2", host => host.Device(0, name: second)));

    private static CrushMap Rack(Action<BucketContents> contents) => new CrushMapBuilder("host", "rack", "root")
        .Add("root", "default", root => root.Add("rack", "r1", contents))
        .Build();
}
