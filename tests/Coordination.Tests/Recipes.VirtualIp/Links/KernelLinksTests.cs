using System.Net;
using Coordination.Recipes.VirtualIp.Links;

namespace Coordination.Tests.Recipes.VirtualIp.Links;

/// <summary>Questions to the kernel of this machine, which anyone may ask.</summary>
public sealed class KernelLinksTests
{
    [Fact]
    public void The_loopback_interface_is_listed_with_its_address()
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        using var kernel = new KernelLinks();

        LinkInfo found = Assert.Single(kernel.List(), static link => link.Name == "lo");

        Assert.Equal(found.Index, kernel.Find("lo")?.Index);
        Assert.Contains(
            kernel.ListAddresses(found.Index),
            static own => own.Address.Equals(IPAddress.Loopback) && own.BelongsToHost);
    }

    [Theory]
    [InlineData("absent0")]
    [InlineData("a name that is too long for the kernel, and for the place that a request has for it")]
    public void An_interface_that_does_not_exist_is_not_found(string name)
    {
        if (!OperatingSystem.IsLinux())
            throw TestPlatform.Needs("Linux");
        using var kernel = new KernelLinks();

        Assert.Null(kernel.Find(name));
    }
}
