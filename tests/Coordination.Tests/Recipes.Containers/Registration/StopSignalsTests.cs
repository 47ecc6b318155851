using Coordination.Recipes.Containers.Registration;

namespace Coordination.Tests.Recipes.Containers.Registration;

public sealed class StopSignalsTests
{
    // The numbers are those of "kill -l" on Linux.
    [Theory]
    [InlineData("3", 3)]
    [InlineData("SIGHUP", 1)]
    [InlineData("sigquit", 3)]
    [InlineData("USR2", 12)]
    [InlineData("SIGCONT", 18)]
    [InlineData("SIGWINCH", 28)]
    [InlineData("SIGSYS", 31)]
    [InlineData("SIGRTMIN", 34)]
    [InlineData("SIGRTMIN+4", 38)]
    [InlineData("RTMAX-2", 62)]
    [InlineData("", 15)]
    public void A_signal_has_its_number(string signal, int number) =>
        Assert.Equal(number, StopSignals.NumberOf(signal));
}
