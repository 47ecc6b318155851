using Coordination.Recipes.VirtualIp.Packets;
using Coordination.Vrrp;

namespace Coordination.Tests.Recipes.VirtualIp.Running;

/// <summary>A network on which a test is the other router.</summary>
internal sealed class ScriptedNetwork(VrrpAddress source) : IVrrpNetwork
{
    private readonly Queue<VrrpPacket> _arrived = new();
    private Action _tell = static () => { };

    public VrrpAddress Source { get; set; } = source;

    public bool IsSourceOld { get; set; }

    /// <summary>The priorities of the advertisements that were sent.</summary>
    public List<int> Sent { get; } = [];

    public int Rejoined { get; private set; }

    public bool AcceptsLocalSources { get; set; }

    public bool IsDisposed { get; private set; }

    public void Start(Action arrived) => _tell = arrived;

    public bool TryReceive(out VrrpPacket packet) => _arrived.TryDequeue(out packet);

    public bool TrySend(VrrpAddress destination, ReadOnlySpan<byte> message)
    {
        Assert.Equal(VrrpAddress.IPv4Group, destination);
        Sent.Add(message[2]);
        return true;
    }

    public void Rejoin() => Rejoined++;

    public string? FindSettingForLocalSources() => AcceptsLocalSources ? null : "accept_local";

    public void Dispose() => IsDisposed = true;

    /// <summary>An advertisement lies in the socket. The router was not told yet.</summary>
    public void Put(VrrpRouterConfig sender, int priority, int ttl = 255)
    {
        byte[] message = new byte[VrrpLimits.MaxMessageBytes];
        int length = VrrpCodec.Write(message, sender, priority, VrrpAddress.IPv4Group);
        _arrived.Enqueue(new VrrpPacket(sender.Source, VrrpAddress.IPv4Group, ttl, message.AsMemory(0, length)));
    }

    /// <summary>An advertisement arrives.</summary>
    public void Deliver(VrrpRouterConfig sender, int priority, int ttl = 255)
    {
        Put(sender, priority, ttl);
        _tell();
    }
}
