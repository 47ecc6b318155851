using Coordination.Crush;
using Coordination.Tests.Crush.Random;
using OurTool = Coordination.Samples.Crush.CrushTool;

namespace Coordination.Interop.Tests.Crush;

/// <summary>
/// Maps from before device classes, changed by <c>crushtool --reclassify</c> and by us: but for ids that decide nothing
/// the maps are the same, and crushtool finds no input that ours places otherwise than its own. Unless two
/// straw2 items tie, it also finds none that ours places otherwise than the old map.
/// </summary>
public sealed class ReclassifyDifferentialTests
{
    // Any other seed may have a tie.
    private static readonly int[] SeedsWithoutTie = [0, 1, 2];

    [Fact]
    public async Task Old_maps_become_the_same_maps_with_classes()
    {
        CephTool.Require(CephTool.CrushTool);
        DirectoryInfo folder = Directory.CreateTempSubdirectory("reclassify");
        try
        {
            IEnumerable<int> drawn = Counterpart.Seeds("old CRUSH maps and crushtool", 10);
            foreach (int seed in drawn.Union([.. SeedsWithoutTie, LegacyMap.SeedOfTie]))
                await CompareAsync(folder.FullName, seed);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task CompareAsync(string folder, int seed)
    {
        CrushMap old = CrushText.Compile(LegacyMap.FromSeed(seed));
        string before = Path.Combine(folder, "before");
        string ours = Path.Combine(folder, "ours");
        string theirs = Path.Combine(folder, "theirs");
        await File.WriteAllBytesAsync(before, CrushBinary.Encode(old, CephRelease.Pacific));
        (int code, string said) = await CephTool.RunAsync(
            CephTool.CrushTool, folder, ["-i", before, "--reclassify", .. LegacyMap.Steps, "-o", theirs]);
        Assert.True(code == 0, $"seed {seed}: {said}");
        using StringWriter weSay = new();

        int ourCode = OurTool.Run(
            ["edit", before, .. LegacyMap.Steps, "-o", ours, "--compat", "16"], TextReader.Null, weSay, weSay);

        Assert.True(ourCode == 0, $"seed {seed}: {weSay}");
        Assert.Equal(await DescribeAsync(theirs), await DescribeAsync(ours));
        await AssertEquivalentAsync(theirs);
        if (SeedsWithoutTie.Contains(seed))
            await AssertEquivalentAsync(before);

        async Task AssertEquivalentAsync(string other)
        {
            (_, string told) = await CephTool.RunAsync(CephTool.CrushTool, folder, ["-i", other, "--compare", ours]);
            Assert.True(
                told.Contains("maps appear equivalent", StringComparison.Ordinal), $"seed {seed}, {other}: {told}");
        }
    }

    // By names, in their order: ids follow from the way to the map.
    private static async Task<IEnumerable<string>> DescribeAsync(string file)
    {
        CrushMap map = CrushBinary.Decode(await File.ReadAllBytesAsync(file));
        IEnumerable<string> buckets = map.Buckets.Select(bucket =>
        {
            string[] items = [.. bucket.Items.ToArray().Select(item => $"{map.ItemNames[item]} {map.ClassOf(item)}")];
            uint[] weights = bucket.ItemWeights.ToArray();
            return $"{map.ItemNames[bucket.Id]}: {string.Join(", ", items.Zip(weights))}";
        });
        IEnumerable<string> rules = Enumerable.Range(0, map.MaxRules).Select(id =>
            $"{map.RuleNames[id]}: {map.ItemNames[map.FindRule(id)!.Steps[0].Arg1]}"); // Not null: each id has a rule.
        return [.. buckets.Order(StringComparer.Ordinal), .. rules];
    }
}
