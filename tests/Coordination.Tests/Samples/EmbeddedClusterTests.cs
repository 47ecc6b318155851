namespace Coordination.Tests.Samples;

public sealed class EmbeddedClusterTests
{
    [Fact]
    public async Task The_sale_goes_on_when_the_process_that_leads_the_cluster_is_killed()
    {
        SampleRun run = await SampleRun.OfAsync("EmbeddedCluster", TestContext.Current.CancellationToken);

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        Assert.Matches(
            """
            ^Process ([123]) leads the cluster, and process [123] sells tickets\.
            Process \1 was killed\. Process (?!\1)[123] leads, and process (?!\1)[123] sells tickets\.
            All were killed and started again\. Process [123] sells tickets\.
            No ticket was sold twice: True\.
            """.ReplaceLineEndings("\n"),
            string.Join('\n', run.Lines));
    }
}
