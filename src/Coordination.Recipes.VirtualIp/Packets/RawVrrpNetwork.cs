using System.Net;
using System.Text;
using Coordination.Diagnostics;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Running;
using Coordination.Recipes.VirtualIp.Sockets;
using Coordination.Vrrp;
using Microsoft.Extensions.Logging;

namespace Coordination.Recipes.VirtualIp.Packets;

/// <summary>
/// VRRP on the wire, through raw sockets on one interface: one receives packets of protocol 112, and the other sends
/// packets whose IP header this process writes (raw(7)).
/// </summary>
internal sealed partial class RawVrrpNetwork : IVrrpNetwork
{
    /// <summary>The capability that raw sockets need.</summary>
    public const string Capability = "CAP_NET_RAW";

    private const int WholePacket = 255;        // IPPROTO_RAW
    private const int LongestPacket = 64 * 1024;
    private const int IPv6AddressOffset = 8;    // In struct sockaddr_in6.
    private const int IPv6SocketAddressBytes = 28;
    private const int ControlBytes = 128;

    private readonly VrrpNetworkSettings _settings;
    private readonly ILogger _logger;
    private readonly bool _isIPv6;
    private readonly KernelLinks _kernel = new();
    private readonly LinuxSocket _receiver;
    private readonly LinuxSocket _sender;
    private readonly byte[] _buffer = new byte[LongestPacket];

    /// <summary>The destinations that the last advertisement did not leave for. The log has them.</summary>
    private readonly HashSet<VrrpAddress> _failing = [];

    private readonly LastingFailure _rejoining = new();

    private readonly byte[] _packet = new byte[IPHeader.MaxBytes + VrrpLimits.MaxMessageBytes];
    private int _interfaceIndex;
    private int _groupIndex; // The interface on which the group was joined; 0 for none.
    private ushort _identification;
    private VrrpAddress _destination;
    private byte[] _socketAddress = []; // Of the last destination; empty if there is none.

    /// <exception cref="UnauthorizedAccessException">The process lacks <see cref="Capability"/>.</exception>
    /// <exception cref="InvalidOperationException">There is no such interface, or it has no address.</exception>
    /// <exception cref="IOException">The kernel refuses the sockets for another reason.</exception>
    public RawVrrpNetwork(VrrpNetworkSettings settings, ILogger logger)
    {
        _settings = settings;
        _logger = ApartLogger.Always(logger); // Its caller may hold a lock.
        _isIPv6 = settings.Addresses()[0].IsIPv6;
        SocketFamily family = _isIPv6 ? SocketFamily.IPv6 : SocketFamily.IPv4;
        Rehearse();
        try
        {
            _receiver = new LinuxSocket(family, IPHeader.Protocol, "VRRP", Capability);
            _sender = new LinuxSocket(family, WholePacket, "VRRP", Capability);
            VrrpSocket.PrepareReceiver(_receiver, _isIPv6);
            VrrpSocket.PrepareSender(_sender, _isIPv6);
            Join();
            WarnOfForeignSource();
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    public VrrpAddress Source { get; private set; }

    public bool IsSourceOld { get; private set; }

    private string Carrier => _settings.Carrier?.Invoke() ?? _settings.Interface;

    private string SourceKind => !_isIPv6 ? "IPv4" : _settings.HasGlobalPeers ? "global IPv6" : "link-local IPv6";

    public void Start(Action arrived) => new SocketReader(_receiver, arrived).Start();

    public bool TryReceive(out VrrpPacket packet)
    {
        if (_isIPv6)
            return TryReceiveIPv6(out packet);
        while (_receiver.Receive(_buffer) is var length and >= 0)
        {
            if (IPHeader.TryReadIPv4(_buffer.AsMemory(0, length), out packet))
                return true;
        }

        packet = default;
        return false;
    }

    public bool TrySend(VrrpAddress destination, ReadOnlySpan<byte> message)
    {
        int length = IPHeader.Write(_packet, Source, destination, message.Length, ++_identification);
        message.CopyTo(_packet.AsSpan(length));
        byte[] address = SocketAddressOf(destination);
        int error = _sender?.Send(_packet.AsSpan(0, length + message.Length), address)
            ?? LinuxError.None; // Null in the rehearsal.
        if (error == LinuxError.None)
            _failing.Remove(destination);
        else if (_failing.Add(destination))
            Log.NotSent(_logger, $"{destination}", Carrier, LinuxError.MessageOf(error));
        return error == LinuxError.None;
    }

    public void Rejoin()
    {
        try
        {
            Join();
            _rejoining.End();
        }
        catch (Exception failure) when (
            failure is IOException or InvalidOperationException or UnauthorizedAccessException)
        {
            // The interface has gone again, or has no address yet. Sending fails until it is back. Without an address
            // the next attempt follows after a second.
            if (_rejoining.TryNote(failure.Message))
                Log.NotJoined(_logger, Carrier, failure.Message);
        }
    }

    public string? FindSettingForLocalSources() => KernelSettings.FindSettingForLocalSources(_settings.Interface);

    public void Dispose()
    {
        _receiver?.Dispose(); // Null if the constructor has failed, as is the next one.
        _sender?.Dispose();
        _kernel.Dispose();
    }

    /// <summary>
    /// Writes an advertisement before there is a socket that could send it. So the first one of a take-over does not
    /// wait for the compiler.
    /// </summary>
    private void Rehearse()
    {
        Source = _isIPv6 ? VrrpAddress.IPv6Group : VrrpAddress.IPv4Group; // Any address, until the network is joined.
        for (int i = 0; i < Rehearsal.Turns; i++)
            TrySend(Source, []);
        _identification = 0;
    }

    private byte[] SocketAddressOf(VrrpAddress destination)
    {
        if (_socketAddress.Length == 0 || destination != _destination)
            (_destination, _socketAddress) = (destination, AddressBytes.OfIP(destination, _interfaceIndex));
        return _socketAddress;
    }

    // What joins a group tells the switches so. They must not learn the virtual MAC address from a host that stands by.
    private void Join()
    {
        IsSourceOld = false;
        LinkInfo link = _kernel.Find(_settings.Interface) ?? throw Missing(_settings.Interface);
        LinkInfo carrier = _kernel.Find(Carrier) ?? throw Missing(Carrier);
        Source = _settings.Source ?? FindSource(link) ?? throw new InvalidOperationException(
            $"The interface {_settings.Interface} has no {SourceKind} address to send advertisements from.");
        _interfaceIndex = carrier.Index;
        _socketAddress = [];
        VrrpSocket.BindToInterface(_receiver, Encoding.UTF8.GetBytes(link.Name));
        VrrpSocket.BindToInterface(_sender, Encoding.UTF8.GetBytes(carrier.Name));
        if (_isIPv6)
            _sender.Bind(AddressBytes.OfIP(Source, carrier.Index));
        if (_settings.Peers.Count == 0)
            JoinGroup(link.Index);
    }

    // Settings are often copied from a peer. It is no error, because the host may get the address later.
    private void WarnOfForeignSource()
    {
        if (_settings.Source is not { } source)
            return;
        IEnumerable<IPAddress> own = _kernel.ListAddresses().Select(static address => address.Address)
            .Concat(_settings.Addresses().Select(static address => address.Address));
        if (!own.Any(address => new VrrpAddress(address.GetAddressBytes()) == source))
            Log.SourceNotOwn(_logger, $"{source}");
    }

    private void JoinGroup(int interfaceIndex)
    {
        if (_groupIndex != 0 && _groupIndex != interfaceIndex)
            VrrpSocket.LeaveGroup(_receiver, _isIPv6, _groupIndex);
        VrrpSocket.JoinGroup(_receiver, _isIPv6, interfaceIndex);
        _groupIndex = interfaceIndex;
    }

    /// <summary>
    /// The address of the interface. One that has just come back gets its address a moment later: most likely the same.
    /// </summary>
    private VrrpAddress? FindSource(LinkInfo link)
    {
        VrrpAddress? found = SourceAddress.Find(
            _kernel.ListAddresses(link.Index), _settings.Addresses(), _settings.HasGlobalPeers);
        IsSourceOld = found is null && _interfaceIndex > 0;
        return IsSourceOld ? Source : found;
    }

    private static InvalidOperationException Missing(string name) => new($"There is no network interface {name}.");

    private bool TryReceiveIPv6(out VrrpPacket packet)
    {
        packet = default;
        Span<byte> sender = stackalloc byte[IPv6SocketAddressBytes];
        Span<byte> control = stackalloc byte[ControlBytes];
        int length = _receiver.Receive(_buffer, sender, ref control);
        if (length < 0)
            return false;
        (VrrpAddress destination, int hopLimit) = VrrpSocket.ReadArrival(control);
        var source = new VrrpAddress(sender.Slice(IPv6AddressOffset, VrrpAddress.IPv6Group.Length));
        packet = new VrrpPacket(source, destination, hopLimit, _buffer.AsMemory(0, length));
        return true;
    }
}
