using Coordination.Crush;

namespace Coordination.Tests.Crush.Maps;

public sealed class ErasureRuleTests
{
    [Theory, InlineData("host", null), InlineData("device", null), InlineData("host", "ssd")]
    public void An_erasure_rule_differs_from_the_simple_rule_only_in_its_kind(string domain, string? deviceClass)
    {
        CrushMap erasure = Hosts().ErasureRule("ec", "default", domain, deviceClass).Build();
        CrushMap simple = Hosts().Build().Edit()
            .AddSimpleRule("ec", "default", domain, indep: true, deviceClass).ToMap();

        Movement movement = Movement.Between(
            new CrushMapper(simple, 0, replicas: 6), new CrushMapper(erasure, 0, replicas: 6), 0, 2000);

        Assert.Equal(RuleKind.Erasure, erasure.FindRule(0)?.Kind);
        Assert.Equal(RuleKind.Replicated, simple.FindRule(0)?.Kind);
        Assert.Equal(
            CrushText.Decompile(simple, CephRelease.Pacific)
                .Replace("type replicated", "type erasure", StringComparison.Ordinal),
            CrushText.Decompile(erasure, CephRelease.Pacific));
        Assert.Equal(0, movement.InputsChanged);
    }

    private static CrushMapBuilder Hosts() => new CrushMapBuilder("host", "root").Add("root", "default", root =>
    {
        foreach (int i in Enumerable.Range(0, 7))
            root.Add("host", $"h{i}", host => host.Device(2 * i).Device((2 * i) + 1, deviceClass: "ssd"));
    });
}
