using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>A replica listens at a second IP of its machine.</summary>
public sealed class SourceChoiceTests : IDisposable
{
    private const string First = "127.0.0.1";
    private const string Second = "127.0.0.2";

    private readonly StrongBox<bool> _ofAllLinks = new();
    private readonly Socket _other = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
    private SourceChoice _choice;

    public SourceChoiceTests()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        _choice = new SourceChoice(IPAddress.Parse(Second), _ofAllLinks);
        _other.Bind(new IPEndPoint(IPAddress.Loopback, 0));
    }

    public void Dispose() => _other.Dispose();

    [Fact]
    public void It_dials_from_there_after_a_connection_without_answers_and_so_does_a_later_link()
    {
        _other.Listen();
        Assert.Equal(First, Dial());

        _choice.TryOther();
        Assert.Equal(Second, Dial());
        _choice = new SourceChoice(IPAddress.Parse(Second), _ofAllLinks);
        Assert.Equal((Second, Second), (Dial(), Dial()));

        _choice.TryOther();
        Assert.Equal(First, Dial());
    }

    [Fact]
    public void After_a_failure_the_system_chooses_again()
    {
        _choice.TryOther();
        Assert.Throws<SocketException>(Dial);
        _other.Listen();

        Assert.Equal(First, Dial());
    }

    private string Dial()
    {
        var address = Assert.IsType<IPEndPoint>(_other.LocalEndPoint);
        using Socket socket = PeerAddress.SocketFor(address);
        _choice.Connect(socket, address, TimeSpan.FromMinutes(1));
        using Socket accepted = _other.Accept();
        return Assert.IsType<IPEndPoint>(accepted.RemoteEndPoint).Address.ToString();
    }
}
