using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Ownership;
using Coordination.Recipes.VirtualIp.Packets;
using Coordination.Recipes.VirtualIp.Tracking;
using Coordination.Vrrp;
using Microsoft.Extensions.Logging.Abstractions;

namespace Coordination.Recipes.VirtualIp.Running;

/// <summary>
/// Lets virtual routers take over and resign, without a network and without an interface, and tells nobody. So their
/// first real take-over does not wait for the compiler while nobody answers for the addresses. The application learns
/// of it at once, too.
/// </summary>
internal static class Rehearsal
{
    /// <summary>How often each part of a take-over is rehearsed.</summary>
    /// <remarks>
    /// .NET compiles a method at its first call. Only at the second one it writes the stubs for the calls through
    /// interfaces in it, and maps memory for them. After 30 calls it compiles the method again, and the new code has no
    /// stubs yet. So the number is low.
    /// </remarks>
    public const int Turns = 4;

    /// <summary>Runs all turns, and returns what each virtual router has done in each of them.</summary>
    /// <param name="members">The virtual routers. Their networks and interfaces are not touched.</param>
    /// <param name="lifetime">The lifetime of the addresses, as for a <see cref="VrrpRunner"/>.</param>
    /// <param name="clock">The clock.</param>
    /// <exception cref="ArgumentException">A member has a mistake in its settings.</exception>
    public static IReadOnlyList<VrrpCounters> Run(
        IReadOnlyList<VrrpMember> members, TimeSpan lifetime, TimeProvider clock)
    {
        VrrpMember[] actors =
        [
            .. members.Select(static one => new VrrpMember(one.Config, new NoNetwork(one.Config.Source), new NoLink())),
        ];
        var done = new List<VrrpCounters>();
        for (int i = 0; i < Turns; i++)
        {
            var runner = new VrrpRunner(actors, lifetime, clock, NullLogger.Instance);
            var arbiter = new VrrpArbiter(runner);
            var owner = new VirtualIpOwner(
                new VirtualIpIdentity("", "", []), arbiter, new VirtualIpOptions(), clock, NullLogger.Instance);

            // This priority takes over without waiting.
            arbiter.Start(new Fitness(VrrpLimits.OwnerPriority, null), owner.Take);
            _ = runner.DisposeAsync().AsTask(); // The routers have ended when the call returns.
            done.AddRange(runner.Counters);
        }

        return done;
    }

    /// <summary>A network without other routers, on which nothing is sent.</summary>
    private sealed class NoNetwork(VrrpAddress source) : IVrrpNetwork
    {
        public VrrpAddress Source => source;

        public void Start(Action arrived)
        {
        }

        public bool TryReceive(out VrrpPacket packet)
        {
            packet = default;
            return false;
        }

        public bool TrySend(VrrpAddress destination, ReadOnlySpan<byte> message) => true;

        public string? FindSettingForLocalSources() => null;

        public void Rejoin()
        {
        }

        public void Dispose()
        {
        }
    }

    /// <summary>An interface that takes every address, and puts it nowhere.</summary>
    private sealed class NoLink : IAddressLink
    {
        public event Action? IsUpChanged
        {
            add { }
            remove { }
        }

        public IReadOnlyList<VirtualAddress> Addresses => [];

        public bool IsUp => true;

        public bool TryTake(TimeSpan lifetime, bool acceptsPackets = true) => true;

        public void SetAddresses(IReadOnlyList<VirtualAddress> addresses)
        {
        }

        public void GiveUp()
        {
        }

        public void Announce()
        {
        }

        public void Dispose()
        {
        }
    }
}
