using System.Net;
using System.Net.Sockets;
using Coordination.Transports.Raft;
using Coordination.Transports.Raft.Replicas;

namespace Coordination.Tests.Transports.Raft.Replicas;

/// <summary>A replica finds its number by the addresses of its machine.</summary>
public sealed class LocalPeerTests
{
    private static readonly RaftPeer[] Members =
        [new(1, "192.0.2.1:7101"), new(2, "second:7101"), new(3, "unknown:7101"), new(4, "[2001:db8::4]:7101")];

    [Theory]
    [InlineData("192.0.2.1", 1)]
    [InlineData("192.0.2.2", 2)]
    [InlineData("2001:db8::4", 4)]
    public void The_member_with_an_address_of_the_machine_is_found(string own, byte id) =>
        Assert.Equal(id, Find("198.51.100.7", own).Id);

    [Fact]
    public void A_pod_whose_name_still_means_the_pod_before_it_is_found_by_its_name()
    {
        RaftPeer[] pods = [new(1, "orders-1.orders:7101"), new(2, "orders-10.orders:7101")];

        Assert.Equal(1, LocalPeer.Find(pods, own: [], _ => [IPAddress.Parse("192.0.2.9")], name: "orders-1").Id);
    }

    [Fact]
    public void A_pod_with_the_former_address_of_another_does_not_take_its_number()
    {
        RaftPeer[] pods = [new(1, "orders-0.orders:7101"), new(2, "orders-1.orders:7101")];
        IPAddress[] own = [IPAddress.Parse("192.0.2.9")];

        Exception error = Assert.Throws<InvalidOperationException>(
            () => LocalPeer.Find(pods, own, host => host == "orders-0.orders" ? own : [], name: "orders-1"));

        Assert.StartsWith(
            "This machine has the address of 1=orders-0.orders:7101, but the name of 2=", error.Message,
            StringComparison.Ordinal);
    }

    [Fact]
    public void A_name_that_several_members_begin_with_does_not_matter()
    {
        RaftPeer[] sites = [new(1, "db.east:7101"), new(2, "db.west:7101")];
        IPAddress[] own = [IPAddress.Parse("192.0.2.9")];

        Assert.Equal(2, LocalPeer.Find(sites, own, host => host == "db.west" ? own : [], name: "db").Id);
    }

    [Fact]
    public void A_loopback_address_belongs_to_every_machine() =>
        Assert.Equal(2, RaftPeer.FindLocal([Members[3], new(2, "127.0.1.1:7101")]).Id);

    [Fact]
    public void Without_such_a_member_all_addresses_are_named() => Assert.Equal(
        "None of the members 1=192.0.2.1:7101, 2=second:7101, 3=unknown:7101, 4=[2001:db8::4]:7101 has an address of "
        + "this machine, which has 198.51.100.7.",
        Assert.Throws<InvalidOperationException>(() => Find("198.51.100.7")).Message);

    [Fact]
    public void Among_several_none_is_chosen() => Assert.Equal(
        "The members 1=192.0.2.1:7101, 2=second:7101 all have addresses of this machine. Give each replica its number.",
        Assert.Throws<InvalidOperationException>(() => Find("192.0.2.1", "192.0.2.2")).Message);

    private static RaftPeer Find(params string[] own) => LocalPeer.Find(
        Members,
        [.. own.Select(IPAddress.Parse)],
        host => host == "second"
            ? [IPAddress.Parse("192.0.2.22"), IPAddress.Parse("192.0.2.2")]
            : throw new SocketException((int)SocketError.HostNotFound),
        name: "machine");
}
