using Coordination.Crush;

namespace Coordination.Recipes.Placement;

/// <summary>
/// A change of the map that brings it in step with a device, and the evidence for it. Snapshots alone tell which
/// changes are wanted; <see cref="VerdictClock"/> tells when they are due.
/// </summary>
/// <param name="Device">The device.</param>
/// <param name="Kind">The change.</param>
/// <param name="RecordVersion">
/// The version that the device's record had when the device was seen in its state; -1 if there was no record.
/// </param>
internal readonly record struct Verdict(int Device, VerdictKind Kind, int RecordVersion)
{
    /// <summary>Returns all changes that the map needs, by ascending device.</summary>
    public static IEnumerable<Verdict> Wanted(PlacementSnapshot snapshot, PlacementOptions options)
    {
        foreach (int device in snapshot.Map.Devices)
        {
            DeviceView view = snapshot.ViewOf(device);
            if (WantedOf(snapshot.Map.StatusOf(device).Standing, view) is { } kind)
                yield return new Verdict(device, kind, view.RecordVersion);
        }

        if (!options.AdmitsNewDevices)
            yield break;
        foreach ((int device, DeviceView view) in snapshot.Views)
        {
            if (view is { IsUp: true, Description.Location.Length: > 0 } && !snapshot.Map.Contains(device))
                yield return new Verdict(device, VerdictKind.Admit, view.RecordVersion);
        }
    }

    /// <summary>
    /// Returns how many devices may still go out for absence, so that not too many are out at a time.
    /// </summary>
    public static int AbsencesLeft(PlacementMap map, PlacementOptions options)
    {
        int absent = map.Statuses.Values.Count(status => status.Standing == DeviceStanding.Absent);
        return Math.Max(0, (int)(options.MostAbsent * map.Devices.Count) - absent);
    }

    /// <summary>Returns the map after some verdicts. Those that CRUSH refuses are left out and reported.</summary>
    public static PlacementMap CarryOut(
        PlacementSnapshot snapshot, IReadOnlyList<Verdict> verdicts, Action<Verdict, CrushEditException> refused) =>
        StaleExchanges.MendAfter(snapshot.Map, map => CarryOut(map, snapshot, verdicts, refused));

    private static PlacementMap CarryOut(
        PlacementMap map, PlacementSnapshot snapshot, IReadOnlyList<Verdict> verdicts,
        Action<Verdict, CrushEditException> refused)
    {
        foreach (IGrouping<VerdictKind, Verdict> alike in verdicts.GroupBy(verdict => verdict.Kind))
        {
            if (alike.Key != VerdictKind.Admit)
                map = map.With(StandingAfter(alike.Key), [.. alike.Select(verdict => verdict.Device)]);
        }

        foreach (Verdict verdict in verdicts.Where(verdict => verdict.Kind == VerdictKind.Admit))
        {
            try
            {
                // Not null: only a device that names a place is to be admitted.
                map = DeviceLocation.Admit(map, snapshot.ViewOf(verdict.Device).Description!);
            }
            catch (CrushEditException problem)
            {
                refused(verdict, problem);
            }
        }

        return map;
    }

    private static VerdictKind? WantedOf(DeviceStanding standing, DeviceView view) => standing switch
    {
        DeviceStanding.Out => null, // A person has decided so.
        _ when view is { IsUp: true, Description.Draining: true } =>
            standing == DeviceStanding.Draining ? null : VerdictKind.Drain,
        DeviceStanding.In => view.IsUp ? null : VerdictKind.Out,
        _ => view.IsUp ? VerdictKind.In : null,
    };

    private static DeviceStanding StandingAfter(VerdictKind kind) => kind switch
    {
        VerdictKind.Out => DeviceStanding.Absent,
        VerdictKind.Drain => DeviceStanding.Draining,
        _ => DeviceStanding.In,
    };
}
