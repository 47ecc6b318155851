using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft.Peers;

namespace Coordination.Tests.Transports.Raft.Peers;

public sealed class PeerAddressTests
{
    /// <summary>Debian gives 127.0.1.1 to the machine's own name. No other machine can reach that address.</summary>
    [Theory]
    [InlineData("orders-1:7101", "127.0.1.1", null)]
    [InlineData("orders-1:7101", "10.0.0.1", "10.0.0.1:7101")]
    [InlineData("orders-1:7101", "10.0.0.1 10.0.0.1", "10.0.0.1:7101")]
    [InlineData("orders-1:7101", "10.0.0.1 10.1.0.1", null)]
    [InlineData("orders-1:7101", "::1 10.0.0.1", null)]
    [InlineData("orders-1:7101", "fe80::1 10.0.0.1", null)]
    [InlineData("localhost:7101", "127.0.0.1", "127.0.0.1:7101")]
    [InlineData("localhost:7101", "::1 127.0.0.1", "[::1]:7101")]
    [InlineData("127.0.1.1:7101", "", "127.0.1.1:7101")]
    [InlineData("[::1]:7101", "", "[::1]:7101")]
    public void A_member_listens_where_the_others_look_for_it(string own, string resolved, string? expected) =>
        Assert.Equal(
            expected is null ? new IPEndPoint(PeerAddress.All, 7101) : IPEndPoint.Parse(expected),
            PeerAddress.ListenAt(own, isProtected: true, _ => [.. resolved.Split(' ').Select(IPAddress.Parse)]));

    /// <summary>A further interface of the machine may be a public one.</summary>
    [Fact]
    public void Without_protection_it_listens_only_at_the_first_of_several_addresses() => Assert.Equal(
        IPEndPoint.Parse("10.0.0.1:7101"),
        PeerAddress.ListenAt(
            "orders-1:7101", isProtected: false, _ => [IPAddress.Parse("10.0.0.1"), IPAddress.Parse("fd00::1")]));

    [Theory]
    [InlineData("10.0.0.1:2888:3888", false), InlineData("http://a:7101", false), InlineData(" 10.0.0.1:7101", false)]
    [InlineData("a:7101,b:7101", false), InlineData("fd00::1", false), InlineData("1=a:7101", false)]
    [InlineData("orders_1.example.:7101", true), InlineData("[fe80::1%2]:7101", true), InlineData("::1:7101", true)]
    public void An_address_is_one_host_and_one_port(string address, bool isValid) =>
        Assert.Equal(isValid, PeerAddress.IsValid(address));

    /// <summary>A member that is never removed gets 2^31 attempts in seven years.</summary>
    [Theory, InlineData(0, "10.0.0.1"), InlineData(1, "10.0.0.2"), InlineData(int.MaxValue + 2L, "10.0.0.2")]
    public void Each_attempt_uses_the_next_address_of_a_name(long turn, string expected) => Assert.Equal(
        IPAddress.Parse(expected),
        PeerAddress.Resolve("a:1", turn, _ => [IPAddress.Parse("10.0.0.1"), IPAddress.Parse("10.0.0.2")]).Address);

    /// <summary>In Kubernetes the name of a new pod is known only after its process has begun.</summary>
    [Fact]
    public void A_member_whose_name_nobody_knows_yet_listens_all_the_same() => Assert.Equal(
        new IPEndPoint(PeerAddress.All, 7101),
        PeerAddress.ListenAt(
            "orders-0.orders:7101", isProtected: true, _ => throw new SocketException((int)SocketError.HostNotFound)));
}
