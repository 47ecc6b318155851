namespace Coordination.Tests.Samples;

public sealed class SharedDutyTests
{
    [Fact]
    public async Task A_property_holds_where_leases_are_asked_and_one_fault_breaks_it_where_they_are_not()
    {
        SampleRun run = await SampleRun.OfAsync("SharedDuty", TestContext.Current.CancellationToken);

        Assert.Equal((0, ""), (run.ExitCode, run.Errors));
        Assert.Contains("A process that asks its lease is alone on duty, whatever goes wrong.", run.Output);
        Assert.Contains("A process that does not ask is not.", run.Output);
        // If the first process hears of its grant after the second one has had its turn, only the tokens tell.
        Assert.Matches("Two hold 'duty' at a time|The fencing token of 'duty' did not grow", run.Output);
        // A crash alone breaks nothing. It may stand beside the cause, above all in the schedule that is not shrunk.
        Assert.Matches(@"simulation\.Play\(new FaultSchedule\(\[[^\]]*FaultKind\.(?!Crash,)", run.Output);
        Assert.Matches(@"new FaultSchedule\(\[new\(TimeSpan\.FromMilliseconds\(\d+\), FaultKind\.\w+, \d,", run.Output);
    }
}
