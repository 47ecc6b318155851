using System.Net;
using Coordination.Recipes.VirtualIp.Links;
using Coordination.Recipes.VirtualIp.Packets;

namespace Coordination.Tests.Recipes.VirtualIp.Packets;

public sealed class SourceAddressTests
{
    private static readonly LinkAddress[] Own =
    [
        Link("10.0.0.100"), Link("10.0.0.1"), Link("10.0.0.2"), Link("2001:db8::1"), Link("fe80::7", isUsable: false),
        Link("fe80::8"),
    ];

    [Theory]
    [InlineData("10.0.0.100", "10.0.0.1")]
    [InlineData("10.0.0.1", "10.0.0.100")]
    [InlineData("2001:db8::100", "fe80:0:0:0:0:0:0:8")]
    public void Advertisements_come_from_the_first_address_that_stays(string virtualAddress, string expected) =>
        Assert.Equal(expected, $"{SourceAddress.Find(Own, [new(IPAddress.Parse(virtualAddress), 24)])}");

    [Theory]
    [InlineData("10.0.0.51", "10.0.0.52", "10.0.0.1", "10.0.0.1")]
    [InlineData("fe80::51", "fe80::52", "fe80::1", "fe80:0:0:0:0:0:0:1")]
    public void An_address_of_the_host_is_preferred_to_that_of_another_virtual_router(
        string virtualAddress, string other, string own, string expected)
    {
        LinkAddress[] present = [Link(other), Link(own) with { BelongsToHost = true }];

        Assert.Equal(expected, $"{SourceAddress.Find(present, [new(IPAddress.Parse(virtualAddress), 24)])}");
    }

    [Fact]
    public void An_interface_without_an_address_has_no_source() =>
        Assert.Null(SourceAddress.Find([Own[0]], [new(IPAddress.Parse("10.0.0.100"), 24)]));

    private static LinkAddress Link(string address, bool isUsable = true) =>
        new(InterfaceIndex: 2, IPAddress.Parse(address), PrefixLength: 24, isUsable);
}
