using System.Globalization;
using Coordination.Crush;

namespace Coordination.Tests.Crush.Codecs;

public sealed class TextCultureTests
{
    private const string Text = """
        device 0 d class ssd
        type 0 osd
        type 1 root
        root r { id -1 id -2 class ssd alg straw2 item d weight 1.5 }
        rule all {
            id 0 type replicated
            step take r class ssd
            step choose firstn -1 type osd
            step choose indep -1 type osd
            step chooseleaf firstn -1 type osd
            step chooseleaf indep -1 type osd
            step emit
        }
        choose_args 1 { { bucket_id -1 weight_set [ [ 0.5 ] ] ids [ -7 ] } }
        """;

    [Fact]
    public void A_text_is_read_and_written_alike_in_every_culture() =>
        CheckAlike(() => CrushText.Decompile(CrushText.Compile(Text)));

    [Fact]
    public void Unusual_steps_are_written_alike_in_every_culture()
    {
        var rule = new Rule(RuleKind.MsrFirstn,
            new(RuleOp.SetChooseTries, -1), new(RuleOp.ChooseMsr, -1, -3), new((RuleOp)(-5), -1));

        CheckAlike(() => CrushText.Decompile(new CrushMapBuilder().Build().Edit().AddRule("r", rule).ToMap()));
    }

    [Fact]
    public void Weights_and_group_ids_are_written_alike_in_every_culture() =>
        CheckAlike(() => $"{Weight.From(1.5f)} {Weight.From(40000)} {new PlacementGroupId(-1, 26)}");

    private static void CheckAlike(Func<string> write)
    {
        CultureInfo before = CultureInfo.CurrentCulture;
        var swedish = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        swedish.NumberFormat.NegativeSign = "\u2212";
        swedish.NumberFormat.NumberDecimalSeparator = ",";
        try
        {
            CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
            string expected = write();
            CultureInfo.CurrentCulture = swedish;
            Assert.Equal(expected, write());
        }
        finally
        {
            CultureInfo.CurrentCulture = before;
        }
    }
}
