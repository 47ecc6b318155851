using Coordination.Vrrp;

namespace Coordination.Tests.Vrrp;

/// <summary>
/// One router, whose peers and whose clock are the test. It advertises every second with priority 100. What it does is
/// told as text, such as <c>send 100, take, Active</c>.
/// </summary>
internal sealed class RouterUnderTest
{
    public static readonly VrrpAddress Lower = Addresses.Parse("10.0.0.4");
    public static readonly VrrpAddress Higher = Addresses.Parse("10.0.0.6");

    public static readonly VrrpRouterConfig Settings = new()
    {
        Vrid = 51,
        Source = Addresses.Parse("10.0.0.5"),
        Addresses = [Addresses.Parse("10.0.0.100")],
    };

    // Skew_Time of priority 100 at an interval of 1 s.
    public static readonly TimeSpan Skew = TimeSpan.FromSeconds(156) / 256;

    public static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    public RouterUnderTest(VrrpRouterConfig? config = null) => Router = new VrrpRouter(config ?? Settings);

    public VrrpRouter Router { get; }

    /// <summary>The clock of the router. It does not begin at zero.</summary>
    public TimeSpan Now { get; private set; } = TimeSpan.FromHours(5);

    public static RouterUnderTest Backup(VrrpRouterConfig? config = null)
    {
        var router = new RouterUnderTest(config);
        Assert.Equal("Backup", router.Step(VrrpEvent.Startup.Instance));
        return router;
    }

    public static RouterUnderTest Active(VrrpRouterConfig? config = null)
    {
        RouterUnderTest router = Backup(config);
        router.Run(4 * Second);
        Assert.Equal(VrrpState.Active, router.Router.State);
        return router;
    }

    public static VrrpAdvertisement Advertisement(int priority, VrrpAddress? source = null) => new()
    {
        Version = VrrpVersion.V3,
        Vrid = Settings.Vrid,
        Priority = priority,
        Interval = Second,
        Addresses = Settings.Addresses,
        Source = source ?? Lower,
        Destination = VrrpAddress.IPv4Group,
        Ttl = 255,
    };

    /// <summary>Lets the time pass, and wakes the router whenever it wants to be woken.</summary>
    public string Run(TimeSpan time)
    {
        TimeSpan end = Now + time;
        var actions = new List<VrrpAction>();
        while (Router.Due is { } due && due <= end)
        {
            Now = due > Now ? due : Now;
            actions.AddRange(Router.Handle(VrrpEvent.Elapsed.Instance, Now));
        }

        Now = end;
        return TextOf(actions);
    }

    /// <summary>Lets the time pass while the process is frozen.</summary>
    public void Sleep(TimeSpan time) => Now += time;

    public string Step(VrrpEvent happened) => TextOf(Router.Handle(happened, Now));

    public string Hear(VrrpAdvertisement advertisement) => Step(new VrrpEvent.Received(advertisement));

    public string Hear(int priority, VrrpAddress? source = null) => Hear(Advertisement(priority, source));

    public static string TextOf(IEnumerable<VrrpAction> actions) =>
        string.Join(", ", actions.Select(action => Describe(action)));

    private static string Describe(VrrpAction action) => action switch
    {
        VrrpAction.Send send => $"send {send.Priority}",
        VrrpAction.TakeAddresses take => take.AcceptsPackets ? "take" : "take to forward",
        VrrpAction.GiveUpAddresses => "give up",
        VrrpAction.Announce => "announce",
        VrrpAction.StateChanged changed => $"{changed.To}",
        VrrpAction.Refused refused => $"refuse {refused.Refusal}",
        VrrpAction.Differs differs => $"differs: {differs.Mismatch}",
        VrrpAction.HeardVirtualSource => "virtual source",
        VrrpAction.Conflict => "conflict",
        _ => throw new ArgumentOutOfRangeException(nameof(action), action, "An action without a text."),
    };
}
