using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Recipes.VirtualIp.Running;
using Coordination.Recipes.VirtualIp.Tracking;
using Coordination.Testing;
using Coordination.Tests.Client.Scripted;
using Coordination.Vrrp;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;

namespace Coordination.Tests.VirtualIp.Ownership;

/// <summary>The inner and the outer address of a gateway, each on an interface of its own.</summary>
public sealed class VirtualIpGroupTests
{
    private const string Inner = "10.0.0.100/24";
    private const string Outer = "192.0.2.1/24";

    private readonly ManualClock _clock = new();
    private readonly FakeLink _innerLink = new();
    private readonly FakeLink _outerLink = new("192.0.2.1");
    private readonly FakeNetwork _innerNetwork = new();
    private readonly FakeNetwork _outerNetwork = new("192.0.2.5");
    private readonly VirtualIpOptions _innerOptions = new VirtualIpOptions().UseVrrp(vrid: 51, priority: 150);
    private readonly VirtualIpOptions _outerOptions = new VirtualIpOptions().UseVrrp(vrid: 52, priority: 100);

    private bool HasInner => _innerLink.HasAddresses;

    private bool HasOuter => _outerLink.HasAddresses;

    [Fact]
    public void One_process_owns_all_of_them_or_none()
    {
        (VirtualIpOwner inner, VirtualIpOwner outer) = Start();
        Pass(seconds: 4);
        Assert.True(HasInner && HasOuter && inner.IsActive && outer.IsActive);
        Assert.Equal((100, 100), (_innerNetwork.Sent[^1], _outerNetwork.Sent[^1])); // They rank the same.

        _innerNetwork.Hear(ConfigOf(_innerOptions, _innerLink, _innerNetwork), priority: 200);
        _clock.RunPosted();

        Assert.False(HasInner || HasOuter || inner.IsActive || outer.IsActive);
    }

    [Fact]
    public void A_failed_check_of_one_counts_for_all()
    {
        bool isUp = true;
        _outerOptions.Track(new DelegateCheck("uplink", _ => ValueTask.FromResult(isUp)));
        (VirtualIpOwner inner, VirtualIpOwner outer) = Start();
        Pass(seconds: 5);
        Assert.True(HasInner && HasOuter);

        isUp = false;
        Pass(seconds: 1.5);

        Assert.False(HasInner || HasOuter);
        Assert.Equal((VirtualIpState.Fault, "'uplink' fails"), (inner.Status.State, inner.Status.Reason));
        Assert.Equal(VirtualIpState.Fault, outer.Status.State);
    }

    [Fact]
    public void An_interface_without_a_carrier_counts_for_all()
    {
        (VirtualIpOwner inner, _) = Start();
        Pass(seconds: 4);

        _outerLink.Switch(isUp: false);
        _clock.RunPosted();

        Assert.False(HasInner || HasOuter);
        Assert.Equal(VirtualIpState.Fault, inner.Status.State);
        Assert.Contains("the interface is down", inner.Status.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task They_end_with_the_first_that_is_disposed()
    {
        (VirtualIpOwner inner, VirtualIpOwner outer) = Start();
        Pass(seconds: 4);

        Task innerEnded = inner.DisposeAsync().AsTask();
        Task outerEnded = outer.DisposeAsync().AsTask();
        Assert.True(HasInner && HasOuter); // Until a successor has them.
        Pass(seconds: 1);

        await Task.WhenAll(innerEnded, outerEnded);
        Assert.False(HasInner || HasOuter);
        Assert.Equal(VirtualIpState.Stopped, outer.Status.State);
    }

    [Fact]
    public async Task A_wait_for_one_ends_when_the_other_is_disposed()
    {
        (VirtualIpOwner inner, VirtualIpOwner outer) = Start();

        Task ended = inner.DisposeAsync().AsTask();
        Pass(seconds: 1);
        await ended;

        Assert.IsType<ObjectDisposedException>(outer.WaitForOwnershipAsync().AsTask().Exception?.InnerException);
    }

    [Fact]
    public void Each_has_addresses_of_its_own()
    {
        (_, VirtualIpOwner outer) = Start();

        outer.SetAddresses([Outer, "192.0.2.2/24"]);

        Assert.Equal((1, 2), (_innerLink.Addresses.Count, _outerLink.Addresses.Count));
        Assert.Throws<ArgumentException>(() => outer.SetAddresses(["fe80::1/64"]));
    }

    [Fact]
    public Task One_election_decides_for_all() => Simulation.RunAsync(1, async simulation =>
    {
        simulation.InMemory();
        await simulation.Spawn("gateway", async process =>
        {
            VirtualIpOptions options = new VirtualIpOptions().UseTree("/vips/gateway");
            var shared = new SharedArbiter(new TreeArbiter(
                process.Client, options.TreePath, options.Tree!, // Not null: it was chosen.
                new AddressLinks([_innerLink, _outerLink]), logs: null, NullLogger.Instance));
            VirtualIpOwner inner = Own(Inner, shared.Add(_innerLink.SetAddresses, null), options, process.TimeProvider);
            VirtualIpOwner outer = Own(Outer, shared.Add(_outerLink.SetAddresses, null), options, process.TimeProvider);
            inner.Begin();
            outer.Begin();

            long token = (await inner.WaitForOwnershipAsync()).FencingToken;
            Assert.Equal(token, (await outer.WaitForOwnershipAsync()).FencingToken);
            Assert.True(HasInner && HasOuter);

            await inner.DisposeAsync();
            Assert.False(HasInner || HasOuter);
            Assert.Equal(VirtualIpState.Stopped, outer.Status.State);
            await outer.DisposeAsync();
        }).Ended;
    });

    [Fact]
    public void Virtual_IPs_that_cannot_move_together_are_refused()
    {
        Assert.Throws<InvalidOperationException>(() => new VirtualIpGroup().Start());
        Assert.Throws<ArgumentException>(() => new VirtualIpGroup().Add(Inner, Choose()).Add(Inner, Choose()));
        Assert.Throws<OptionsValidationException>(() => new VirtualIpGroup().Add(Inner, static _ => { }).Start());

        Refuses("one election", static options => options.UseTree("/vips/gateway"));
        Refuses("AddressLifetime", static options => options.UseVrrp(
            52, configure: static vrrp => vrrp.AddressLifetime = TimeSpan.FromSeconds(5)));
    }

    [Theory, InlineData(0), InlineData(1)]
    public void Any_member_can_set_the_options_of_the_election(int member)
    {
        TreeOptions[] all = [new(), new()];
        all[member] = new TreeOptions { Id = "gateway-1", Preempts = true };

        var shared = TreeOptions.OfGroup(all);

        Assert.Equal(("gateway-1", true), (shared.Id, shared.Preempts));
    }

    private static void Refuses(string part, Action<VirtualIpOptions> other)
    {
        VirtualIpGroup group = new VirtualIpGroup().Add(Inner, Choose()).Add(Outer, options =>
        {
            options.Interface = "none";
            other(options);
        });

        OptionsValidationException refused = Assert.Throws<OptionsValidationException>(() => group.Start());
        Assert.Contains(part, refused.Message, StringComparison.Ordinal);
    }

    private static Action<VirtualIpOptions> Choose() => static options => options.UseVrrp(51).Interface = "none";

    private static VirtualIpOwner Own(string address, IArbiter arbiter, VirtualIpOptions options, TimeProvider clock) =>
        new(new VirtualIpIdentity(address, "eth0", [address]), arbiter, options, clock, NullLogger.Instance);

    private static VrrpRouterConfig ConfigOf(VirtualIpOptions options, FakeLink link, FakeNetwork network) =>
        VrrpSettings.ToConfig(options.Vrrp!, link.Addresses, options.Priority, network.Source); // Not null: see above.

    private (VirtualIpOwner Inner, VirtualIpOwner Outer) Start()
    {
        var runner = new VrrpRunner(
            [
                new VrrpMember(ConfigOf(_innerOptions, _innerLink, _innerNetwork), _innerNetwork, _innerLink),
                new VrrpMember(ConfigOf(_outerOptions, _outerLink, _outerNetwork), _outerNetwork, _outerLink),
            ],
            TimeSpan.FromSeconds(3), _clock, NullLogger.Instance);
        var shared = new SharedArbiter(new VrrpArbiter(runner));
        VirtualIpOwner inner = Own(
            Inner, shared.Add(all => runner.SetAddresses(all, 0..1), runner.Counters[0]), _innerOptions, _clock);
        VirtualIpOwner outer = Own(
            Outer, shared.Add(all => runner.SetAddresses(all, 1..2), runner.Counters[1]), _outerOptions, _clock);
        inner.Begin();
        Assert.Equal(VirtualIpState.Initialize, inner.Status.State); // It waits for the other one.
        outer.Begin();
        _clock.RunPosted();
        return (inner, outer);
    }

    // In small steps: a longer one is a pause of the process.
    private void Pass(double seconds)
    {
        for (int ms = 0; ms < seconds * 1000; ms += 50)
            _clock.PassMs(50);
    }
}
