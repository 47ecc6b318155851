namespace Coordination.Vrrp.States;

/// <summary>
/// A Backup Router (RFC 9568 §6.4.2): it takes over when its timer ends. Each advertisement of a router that may stay
/// Active sets the timer anew.
/// <para>
/// A process that slept has missed advertisements, and its timer has ended for that reason alone. So a Backup Router is
/// woken more often than its timer needs. If it wakes up too late, it first listens for one interval.
/// </para>
/// </summary>
internal static class Backup
{
    /// <summary>Becomes a Backup Router that takes over after this time, unless it hears a better one.</summary>
    public static void Enter(
        RouterMemory memory, TimeSpan wait, VrrpReason reason, VrrpAdvertisement? because = null)
    {
        memory.Timer = memory.Now + wait;
        memory.PreemptAt = null;
        memory.HasListened = false;
        memory.Change(VrrpState.Backup, reason, because);
    }

    /// <summary>When the router wants to be woken: at the end of its timer, or earlier to notice a sleep.</summary>
    public static TimeSpan DueOf(RouterMemory memory)
    {
        TimeSpan look = memory.Now + WatchTime(memory);
        bool waitsForGroup = memory.Config.IsGrouped && IsReady(memory);
        return waitsForGroup || look < memory.Timer ? look : memory.Timer;
    }

    /// <summary>Whether the timer has ended, and only the sync group keeps the router from taking over.</summary>
    public static bool IsReady(RouterMemory memory) => memory.Timer <= memory.Now;

    /// <summary>Gives a router that slept the time to hear an Active Router, once in each silence.</summary>
    public static void ListenAfterSleep(RouterMemory memory)
    {
        TimeSpan slept = memory.Now - memory.Before - WatchTime(memory);
        if (memory.HasListened || slept <= memory.ActiveInterval)
            return;
        memory.HasListened = true;
        TimeSpan end = memory.Now + memory.ListeningTime;
        if (memory.Timer < end)
            memory.Timer = end;
    }

    public static void Elapse(RouterMemory memory)
    {
        if (IsReady(memory) && !memory.Config.IsGrouped)
            Active.Enter(memory, VrrpReason.ActiveDown);
    }

    /// <summary>Takes over without waiting, or as soon as the sync group does.</summary>
    public static void EndTimer(RouterMemory memory)
    {
        memory.Timer = memory.Now;
        Elapse(memory);
    }

    /// <summary>Follows another interval, from now on.</summary>
    public static void SetInterval(RouterMemory memory, TimeSpan interval)
    {
        memory.ActiveInterval = interval;
        memory.Timer = memory.Now + memory.DownInterval;
    }

    public static void Hear(RouterMemory memory, VrrpAdvertisement heard)
    {
        memory.HasListened = false;
        if (heard.Priority == 0)
            HearResignation(memory);
        else if (memory.Preempts && heard.Priority < memory.Priority)
            HearLesser(memory, heard);
        else
            Follow(memory, heard);
    }

    /// <summary>Waits for the skew time only. A flood of resignations does not put off the end of the timer.</summary>
    private static void HearResignation(RouterMemory memory)
    {
        memory.PreemptAt = null;
        TimeSpan end = memory.Now + memory.SkewTime;
        if (end < memory.Timer)
            memory.Timer = end;
    }

    /// <summary>
    /// Lets the timer run on, so that it preempts the lesser router when it ends. With a preempt delay it ends with the
    /// delay, or when the lesser router falls silent.
    /// </summary>
    private static void HearLesser(RouterMemory memory, VrrpAdvertisement heard)
    {
        if (memory.Config.PreemptDelay == TimeSpan.Zero || IsReady(memory))
            return;
        TimeSpan delay = memory.Config.PreemptDelay;
        TimeSpan delayed = memory.Now < TimeSpan.MaxValue - delay ? memory.Now + delay : TimeSpan.MaxValue;
        TimeSpan preemptAt = memory.PreemptAt ?? (delayed > memory.Timer ? delayed : memory.Timer);
        memory.PreemptAt = preemptAt;
        memory.ActiveInterval = heard.Interval;
        TimeSpan down = memory.Now + memory.DownInterval;
        memory.Timer = down < preemptAt ? down : preemptAt;
    }

    private static void Follow(RouterMemory memory, VrrpAdvertisement heard)
    {
        memory.PreemptAt = null;
        SetInterval(memory, heard.Interval);
    }

    /// <summary>
    /// One and a half intervals: in normal operation the next advertisement comes before, and no timer fires.
    /// </summary>
    private static TimeSpan WatchTime(RouterMemory memory) => new(memory.ActiveInterval.Ticks * 3 / 2);
}
