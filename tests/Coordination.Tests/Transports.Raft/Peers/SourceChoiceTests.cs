using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Peers;

/// <summary>A replica listens at a second IP of its machine.</summary>
public sealed class SourceChoiceTests
{
    private const string Second = "127.0.0.2";

    [Theory]
    [InlineData(false, 0, Second)]
    [InlineData(false, 1, Second)]
    [InlineData(false, 2, "127.0.0.1")]
    [InlineData(false, 3, Second)]
    [InlineData(true, 0, "127.0.0.1")]
    public void A_new_one_dials_from_there_unless_that_keeps_failing(bool hasJoined, int refusals, string source)
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        var choice = new SourceChoice(IPAddress.Parse(Second));
        using var other = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        other.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var address = Assert.IsType<IPEndPoint>(other.LocalEndPoint);
        for (int i = 0; i < refusals; i++)
            Assert.Throws<SocketException>(Dial);
        other.Listen();

        Dial();

        using Socket accepted = other.Accept();
        Assert.Equal(source, Assert.IsType<IPEndPoint>(accepted.RemoteEndPoint).Address.ToString());

        void Dial()
        {
            using Socket socket = PeerAddress.SocketFor(address);
            choice.Connect(socket, address, TimeSpan.FromMinutes(1), hasJoined);
        }
    }
}
