using System.Net;
using Coordination.Hosting;
using Coordination.Recipes.Naming;

namespace Coordination.Tests.Hosting;

public sealed class EndpointListTests
{
    private static readonly ServiceInstance Both =
        new() { Name = "orders", Address = "both", Port = 8080, SslPort = 8443 };

    private static readonly ServiceInstance Plain = Both with { Address = "10.0.0.1", Port = 80, SslPort = null };

    private static readonly ServiceInstance Tls = Both with { Address = "fd00::1", Port = null };

    private static readonly ServiceInstance Broker = Plain with { UriSpec = "amqp://{address}:{port}" };

    private static readonly ServiceInstance Portless = Both with { Address = "any", Port = null, SslPort = null };

    [Theory]
    [InlineData("http", "10.0.0.1:80 both:8080")]
    [InlineData("https", "both:8443 [fd00::1]:8443")]
    [InlineData("https http", "https://both:8443/ https://[fd00::1]:8443/")]
    [InlineData("http https", "http://10.0.0.1/ http://both:8080/")]
    [InlineData("", "10.0.0.1:80 both:8080 [fd00::1]:8443")]
    public void An_instance_is_reached_by_the_first_scheme_that_one_speaks(string schemes, string expected) =>
        Assert.Equal(expected, Of(schemes, Plain, Both, Tls));

    [Theory]
    [InlineData("https http", "http://10.0.0.1/")]
    [InlineData("https", "10.0.0.1:80")]
    [InlineData("ws", "10.0.0.1:80")]
    public void A_port_without_a_scheme_serves_what_nobody_else_serves(string schemes, string expected) =>
        Assert.Equal(expected, Of(schemes, Plain));

    [Fact]
    public void An_instance_that_names_its_scheme_is_the_last_resort_for_others()
    {
        Assert.Equal("10.0.0.1:80", Of("amqp", Broker));
        Assert.Equal("both:8080", Of("http", Broker, Both));
        Assert.Equal("10.0.0.1:80", Of("http", Broker));
    }

    [Theory]
    [InlineData("https", "both:8443")]
    [InlineData("http", "both:8080")]
    public void Who_has_both_ports_speaks_both_schemes_whatever_its_uri_names(string schemes, string expected) =>
        Assert.Equal(expected, Of(schemes, Both with { UriSpec = "http://{address}:{port}" }));

    [Fact]
    public void Nobody_is_sent_to_itself_for_another_machine()
    {
        ServiceInstance here = Both with { Address = "localhost", Id = $"localhost:8080@{Machine.OwnName}" };

        Assert.Equal("localhost:8080", Of("http", here, here with { Id = "localhost:8080@elsewhere" }));
    }

    [Fact]
    public void An_id_of_the_application_names_no_machine() =>
        Assert.Equal("localhost:8080", Of("http", Both with { Address = "localhost", Id = "orders@blue" }));

    [Theory]
    [InlineData("https", "https://both:8443/")]
    [InlineData("http", "http://10.0.0.1/ http://both:8080/")]
    [InlineData("ws", "ws://10.0.0.1/ ws://both:8080/")]
    [InlineData("", "")]
    public void Only_instances_that_speak_an_allowed_scheme_are_an_answer(string allowed, string expected)
    {
        string[] schemes = allowed.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var asked = new AskedService("orders", schemes, ChoosesScheme: true) { IsRestricted = true };

        Assert.Equal(expected, string.Join(' ', EndpointList.Of([Plain, Both], asked)));
        Assert.Empty(EndpointList.Of([Plain], asked with { Schemes = ["https"] }));
    }

    [Fact]
    public void Nobody_is_sent_to_a_port_for_tls_without_it() => Assert.Equal("", Of("http", Tls));

    [Theory]
    [InlineData("http")]
    [InlineData("https http")]
    public void An_instance_without_a_port_leaves_it_to_the_request(string schemes) =>
        Assert.Equal("any:0", Of(schemes, Portless));

    [Fact]
    public void Who_passes_goes_before_who_warns_and_who_drains_is_left_out()
    {
        ServiceInstance warns = Both with { Address = "warns", Health = ServiceHealth.Warning };
        ServiceInstance drains = Both with { Address = "drains", IsDraining = true };

        Assert.Equal("both:8080", Of("http", warns, drains, Both));
        Assert.Equal("warns:8080", Of("http", warns, drains));
        Assert.Equal("https://warns:8443/", Of("https http", warns, drains, Plain));
    }

    private static string Of(string schemes, params ServiceInstance[] instances)
    {
        string[] asked = schemes.Split(' ', StringSplitOptions.RemoveEmptyEntries);
        return string.Join(
            ' ', EndpointList.Of(instances, new AskedService("orders", asked, asked.Length > 1)).Select(Text));
    }

    private static string Text(EndPoint endpoint) =>
        endpoint is DnsEndPoint dns ? $"{dns.Host}:{dns.Port}" : $"{endpoint}";
}
