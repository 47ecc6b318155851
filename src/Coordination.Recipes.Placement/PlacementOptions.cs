namespace Coordination.Recipes.Placement;

/// <summary>Options of a placement: how members keep the map in step with the devices. All members use the
/// same.</summary>
public sealed class PlacementOptions
{
    /// <summary>
    /// How long a device must be gone before it goes out and its data moves: from 0 to 24 h, 10 minutes by default, as
    /// in Ceph (<c>mon_osd_down_out_interval</c>). The time begins when the session of the device has expired. Until
    /// the device goes out, the other devices of its groups serve. A member counts only the time in which it is
    /// connected, since no device can register during an outage of the ensemble.
    /// </summary>
    public TimeSpan Grace { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The delay between members: from 1 ms to 1 h, 1 s by default. Members act in the order of their devices, each
    /// later than the one before it by this time. The first acts at once, and the others usually find the work done.
    /// </summary>
    public TimeSpan Stagger { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The largest part of all devices that may be out because they are gone: from 0 to 1, 0.5 by default. If more are
    /// gone, the devices are not the cause, and moving data would make it worse (Ceph's <c>mon_osd_min_in_ratio</c>).
    /// </summary>
    public double MostAbsent { get; set; } = 0.5;

    /// <summary>
    /// Whether a device that registers with a place is added to the map if it is not there; true by default, as in Ceph
    /// (<c>osd_crush_update_on_start</c>). If false, only a proposal adds devices.
    /// </summary>
    public bool AdmitsNewDevices { get; set; } = true;
}
