namespace Coordination.Vrrp;

/// <summary>An output of a router: one of the records below. Carry them out in their order.</summary>
internal abstract record VrrpAction
{
    private VrrpAction()
    {
    }

    /// <summary>
    /// Send an advertisement to each of <see cref="VrrpRouterConfig.Destinations"/>, written by
    /// <see cref="VrrpCodec.Write"/>. If that fails, go on: the next one follows soon.
    /// </summary>
    /// <param name="Priority">The priority to advertise. 0 resigns.</param>
    public sealed record Send(int Priority) : VrrpAction;

    /// <summary>
    /// Put the addresses of the configuration on the interface, remove those of an earlier configuration, and announce
    /// all to the neighbours: by gratuitous ARP, or by unsolicited neighbour advertisements.
    /// </summary>
    /// <param name="AcceptsPackets">
    /// Whether the host accepts packets to the addresses. If not, it only forwards what is sent to the virtual MAC
    /// address (RFC 9568 §6.4.3).
    /// </param>
    public sealed record TakeAddresses(bool AcceptsPackets) : VrrpAction;

    /// <summary>Remove the addresses from the interface, before anything else is done.</summary>
    public sealed record GiveUpAddresses : VrrpAction
    {
        private GiveUpAddresses()
        {
        }

        public static GiveUpAddresses Instance { get; } = new();
    }

    /// <summary>
    /// Announce the addresses to the neighbours again. Another router has claimed them, and the neighbours may send to
    /// it.
    /// </summary>
    public sealed record Announce : VrrpAction
    {
        private Announce()
        {
        }

        public static Announce Instance { get; } = new();
    }

    /// <summary>The state has changed.</summary>
    /// <param name="From">The state before.</param>
    /// <param name="To">The state after.</param>
    /// <param name="Reason">The cause.</param>
    /// <param name="Advertisement">The advertisement that caused the change; null if none did.</param>
    public sealed record StateChanged(
        VrrpState From, VrrpState To, VrrpReason Reason, VrrpAdvertisement? Advertisement) : VrrpAction;

    /// <summary>An advertisement was discarded. Count it, and log it seldom (RFC 9568 §7.1).</summary>
    public sealed record Refused(VrrpRefusal Refusal, VrrpAdvertisement Advertisement) : VrrpAction;

    /// <summary>
    /// An advertisement was accepted, but its sender is configured in another way. Told when the differences change.
    /// </summary>
    public sealed record Differs(VrrpMismatch Mismatch, VrrpAdvertisement Advertisement) : VrrpAction;

    /// <summary>
    /// An accepted advertisement came from a virtual address, as that of an address owner can (RFC 9568 §5.1.1.1). This
    /// host must still hear the sender while it has that address itself.
    /// </summary>
    public sealed record HeardVirtualSource(VrrpAddress Source) : VrrpAction;

    /// <summary>
    /// Two routers hold the addresses: this one is Active, and hears another one that is. The better router wins at
    /// once. Frequent conflicts mean that advertisements are lost.
    /// </summary>
    public sealed record Conflict(VrrpAdvertisement Advertisement) : VrrpAction;
}
