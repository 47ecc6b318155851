using Xunit.Sdk;

namespace Coordination.Tests;

/// <summary>
/// For tests of code that gives up after a fixed, short span of real time, as a flush of a log does after 500 ms. A
/// busy machine can let that time pass once. Use it for nothing else: it would hide a race.
/// </summary>
internal static class SecondChance
{
    /// <summary>Runs a test, and once more if an assertion has failed.</summary>
    public static async Task RunAsync(Func<Task> test)
    {
        try
        {
            await test();
        }
        catch (XunitException)
        {
            await test();
        }
    }
}
