namespace Coordination.Interop.Tests.Replicas;

/// <summary>Lets time pass between two deeds to real processes, which tell nobody how they are.</summary>
internal static class Pace
{
    /// <summary>How long to wait for something that must happen. It is only there to end a run that hangs.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(3);

    private static readonly TimeSpan Look = TimeSpan.FromMilliseconds(20);
    private static readonly TimeProvider Clock = TimeProvider.System;

    /// <summary>The time since some moment.</summary>
    public static TimeSpan Now => Clock.GetElapsedTime(0);

    public static async Task WaitAsync(TimeSpan time)
    {
        using var timer = new PeriodicTimer(time, Clock);
        await timer.WaitForNextTickAsync();
    }

    /// <summary>Waits until something is true, and returns how long that took.</summary>
    /// <param name="isTrue">Looks whether it is.</param>
    /// <param name="otherwise">The message of the failure if it never is.</param>
    public static async Task<TimeSpan> WaitUntilAsync(Func<Task<bool>> isTrue, string otherwise)
    {
        TimeSpan since = Now;
        while (!await isTrue())
        {
            Assert.True(Now - since < Patience, otherwise);
            await WaitAsync(Look);
        }

        return Now - since;
    }
}
