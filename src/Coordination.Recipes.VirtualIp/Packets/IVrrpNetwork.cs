using Coordination.Vrrp;

namespace Coordination.Recipes.VirtualIp.Packets;

/// <summary>The network through which one virtual router talks to the others.</summary>
internal interface IVrrpNetwork : IDisposable
{
    /// <summary>The address of this host that its advertisements carry as their source.</summary>
    VrrpAddress Source { get; }

    /// <summary>
    /// Whether <see cref="Source"/> may be out of date: the interface had no address when the network was joined last.
    /// </summary>
    bool IsSourceOld => false;

    /// <summary>Begins to receive. Call it once.</summary>
    /// <param name="arrived">
    /// Called whenever packets have arrived, on a thread of the library. It takes them by <see cref="TryReceive"/>. It
    /// is short and runs no code of the application.
    /// </param>
    void Start(Action arrived);

    /// <summary>
    /// Takes the next packet that has arrived. False if there is none. One thread at a time may call.
    /// </summary>
    bool TryReceive(out VrrpPacket packet);

    /// <summary>Sends an advertisement, with a TTL or hop limit of 255. One thread at a time may call.</summary>
    /// <param name="destination">The multicast group, or a unicast peer.</param>
    /// <param name="message">The VRRP message with its checksum.</param>
    /// <returns>False if the packet could not leave, as on an interface that is down. The log has the reason.</returns>
    bool TrySend(VrrpAddress destination, ReadOnlySpan<byte> message);

    /// <summary>
    /// Joins the network again. Call it when the interface has come back: it may be another one of the same name, or
    /// may have another address.
    /// </summary>
    void Rejoin();

    /// <summary>
    /// Returns the kernel setting that must be switched on to receive IPv4 packets from this host's own addresses;
    /// null if they arrive already.
    /// </summary>
    string? FindSettingForLocalSources();
}
