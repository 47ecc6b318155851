using System.Net.Sockets;
using Coordination.Samples.Server;

namespace Coordination.Tests.Samples;

public sealed class ClientPortsTests
{
    // No port is bound: the flags are compared first.
    [Theory]
    [InlineData("--metrics-port 2181")]
    [InlineData("--address 0.0.0.0 --metrics-port 2181")]
    [InlineData("--data d --id 1 --peers 1=127.0.0.1:2181,2=127.0.0.1:2182")]
    public void A_port_that_is_named_twice_is_not_free(string line)
    {
        ServerFlags flags = ServerFlags.Parse(line.Split(' '), out string? fault);
        Assert.Null(fault);

        SocketException error = Assert.Throws<SocketException>(() => ClientPorts.RequireFree(flags));

        Assert.Equal("The flags name the port 2181 twice.", error.Message);
    }
}
