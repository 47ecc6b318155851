using System.Globalization;
using System.Text;

namespace Coordination.Tests.Crush.Random;

/// <summary>
/// A map from before device classes, drawn from a seed: <c>default</c> with hard disks, <c>ssd</c> beside it with hosts
/// and racks of their own that end with <c>-ssd</c>, and a rule for each.
/// </summary>
internal static class LegacyMap
{
    public const int DiskRule = 0;
    public const int SsdRule = 1;

    /// <summary>A map in which two hosts draw the same straw for one of the first 512 inputs.</summary>
    public const int SeedOfTie = 209201;

    private const int MostHosts = 8;

    /// <summary>What <c>crushtool --reclassify</c> is told to turn it into one with classes.</summary>
    public static readonly string[] Steps =
    [
        "--set-subtree-class", "default", "hdd", "--reclassify-root", "default", "hdd",
        "--reclassify-bucket", "%-ssd", "ssd", "default", "--reclassify-bucket", "ssd", "ssd", "default",
    ];

    public static string FromSeed(int seed)
    {
        var random = new System.Random(seed);
        var text = new StringBuilder();
        text.Append("tunable choose_local_tries 0\ntunable choose_local_fallback_tries 0\n"
            + "tunable choose_total_tries 50\ntunable chooseleaf_descend_once 1\ntunable chooseleaf_vary_r 1\n"
            + "tunable chooseleaf_stable 1\ntunable straw_calc_version 1\ntunable allowed_bucket_algs 54\n");
        int hosts = random.Next(2, MostHosts);
        int devices = random.Next(1, 4);
        for (int device = 0; device < 2 * hosts * devices; device++)
            text.Append(CultureInfo.InvariantCulture, $"device {device} osd.{device}\n");
        text.Append("type 0 osd\ntype 1 host\ntype 2 rack\ntype 3 root\n");

        // A host may have no ssd, or nothing else.
        bool[] hasDisks = [.. Enumerable.Range(0, hosts).Select(host => host == 0 || random.Next(5) > 0)];
        bool[] hasSsds = [.. Enumerable.Range(0, hosts).Select(host => host == 0 || random.Next(5) > 0)];
        bool hasRacks = random.Next(2) == 0;
        AppendTree(text, random, "default", "", hasDisks, devices, 0, hasRacks);
        AppendTree(text, random, "ssd", "-ssd", hasSsds, devices, hosts * devices, hasRacks);
        string[] roots = ["default", "ssd"];
        for (int id = 0; id < roots.Length; id++)
        {
            text.Append(
                CultureInfo.InvariantCulture,
                $"rule {roots[id]} {{\nid {id}\ntype replicated\nmin_size 1\nmax_size 10\nstep take {roots[id]}\n"
                + $"step chooseleaf firstn 0 type host\nstep emit\n}}\n");
        }

        return text.ToString();
    }

    private static void AppendTree(
        StringBuilder text, System.Random random, string root, string ending, bool[] hosts, int devices, int first,
        bool hasRacks)
    {
        int racks = hasRacks ? 2 : 1;
        var inRacks = Enumerable.Range(0, hosts.Length).Where(host => hosts[host]).ToLookup(host => host % racks);
        foreach (int host in inRacks.SelectMany(rack => rack))
        {
            IEnumerable<string> items = Enumerable.Range(first + (host * devices), devices).Select(device =>
                string.Create(CultureInfo.InvariantCulture, $"osd.{device} weight {random.Next(1, 9)}.0"));
            AppendBucket(text, "host", $"node{host}{ending}", items);
        }

        foreach (IGrouping<int, int> rack in inRacks.Where(_ => hasRacks))
            AppendBucket(text, "rack", $"rack{rack.Key}{ending}", rack.Select(host => $"node{host}{ending}"));
        AppendBucket(text, "root", root, hasRacks
            ? inRacks.Select(rack => $"rack{rack.Key}{ending}")
            : inRacks.SelectMany(rack => rack).Select(host => $"node{host}{ending}"));
    }

    private static void AppendBucket(StringBuilder text, string type, string name, IEnumerable<string> items)
    {
        text.Append(CultureInfo.InvariantCulture, $"{type} {name} {{\nalg straw2\nhash 0\n");
        foreach (string item in items)
            text.Append(CultureInfo.InvariantCulture, $"item {item}\n");
        text.Append("}\n");
    }
}
