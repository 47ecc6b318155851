using System.Text.Json;
using Coordination.Recipes.Containers.Engines;
using Coordination.Tests.Samples;
using Coordination.Tests.Samples.ContainerAgent;

namespace Coordination.Interop.Tests.Containers;

/// <summary>Many containers come, change and go at the same time.</summary>
public sealed class ChurnTests
{
    private const int WorkerCount = 4;
    private const int ContainersPerWorker = 50;

    [Fact]
    public async Task After_much_change_the_tree_shows_what_the_engine_lists()
    {
        await using AgentLab lab = await AgentLab.StartForSlowTestAsync(scale: 3);

        await Task.WhenAll(Enumerable.Range(0, WorkerCount).Select(worker => ChangeAsync(lab.Engine, worker)));

        // The tree may have shown the final list before a restart. A last container makes the list unique.
        await lab.Engine.RunAsync(TestImage.SpecOf("last"));
        string[] listed =
        [
            .. (await lab.Engine.Client.ListAsync()).Select(one => $"{one.Id} {one.Name} {StateOf(one)}")
                .Order(StringComparer.Ordinal),
        ];
        await WaitForAsync(lab, listed);
        SampleRun printed = await AgentProcess.RunAsync(["instances", .. lab.Place]);

        Assert.NotEmpty(listed);
        Assert.Equal(
            listed,
            printed.Lines.Where(line => line.Length > 0).Select(DescribeLine).Order(StringComparer.Ordinal));
    }

    /// <summary>Runs containers one after the other. Some of them stay as they are, and to others something happens.
    /// </summary>
    private static async Task ChangeAsync(EngineProcess engine, int worker)
    {
        var random = new Random(worker);
        for (int i = 0; i < ContainersPerWorker; i++)
        {
            string name = $"churn-{worker}-{i}";
            string id = await engine.RunAsync(TestImage.SpecOf(name));
            switch (random.Next(6))
            {
                case 0:
                    await engine.Client.KillAsync(id);
                    break;
                case 1:
                    await engine.DoAsync(id, "pause");
                    break;
                case 2:
                    await engine.DoAsync(id, "restart?t=0");
                    break;
                case 3:
                    await engine.DoAsync(id, $"rename?name={name}-renamed");
                    break;
                case 4:
                    await engine.Client.RemoveAsync(id, force: true);
                    break;
            }
        }
    }

    /// <summary>Follows the tree until it shows these containers.</summary>
    private static async Task WaitForAsync(AgentLab lab, string[] expected)
    {
        var shown = new Dictionary<string, string>();
        while (!shown.Values.Order(StringComparer.Ordinal).SequenceEqual(expected))
        {
            SeenChange change = await lab.NextAsync();
            if (change.IsRemoval)
                shown.Remove(change.Id ?? "");
            else
                shown[change.Id ?? ""] = Describe(change.Instance);
        }
    }

    private static string StateOf(ContainerSummary one) => one.Status == ContainerStatus.Paused ? "paused" : "running";

    private static string DescribeLine(string line)
    {
        using JsonDocument instance = JsonDocument.Parse(line);
        return Describe(instance.RootElement);
    }

    private static string Describe(JsonElement instance) =>
        $"{Text(instance, "id")} {Text(instance, "name")} {Text(instance, "state")}";

    private static string? Text(JsonElement instance, string name) => instance.GetProperty(name).GetString();
}
