using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>A replica listens at a second IP of its machine.</summary>
public sealed class SourceChoiceTests : IDisposable
{
    private const string First = "127.0.0.1";
    private const string Second = "127.0.0.2";

    private readonly SourceChoice _choice = new(IPAddress.Parse(Second));
    private readonly Socket _other = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public SourceChoiceTests()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        _other.Bind(new IPEndPoint(IPAddress.Loopback, 0));
    }

    public void Dispose() => _other.Dispose();

    [Fact]
    public void It_dials_from_there_after_a_connection_without_answers_and_stays_with_that()
    {
        _other.Listen();
        Assert.Equal(First, Dial());

        _choice.TryOther();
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
