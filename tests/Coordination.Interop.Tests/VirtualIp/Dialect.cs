namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>A way to run VRRP: the same settings for our sample and for keepalived.</summary>
/// <param name="VirtualAddress">The address that both want.</param>
/// <param name="Arguments">Arguments of our sample on host 1.</param>
/// <param name="Configuration">The configuration of keepalived on host 2.</param>
internal sealed record Dialect(string VirtualAddress, string[] Arguments, string Configuration)
{
    private const string IPv4 = "10.99.0.100/24";

    public static Dialect Of(string name) => name switch
    {
        "version 3" => new(IPv4, ["--advert-ms", "100"], "version 3\nadvert_int 0.1"),
        "version 2" => new(
            IPv4, ["--version", "2", "--advert-ms", "1000", "--auth-pass", "secret"],
            "version 2\nadvert_int 1\nauthentication {\nauth_type PASS\nauth_pass secret\n}"),
        "IPv6" => new("fe80::64/64", ["--advert-ms", "100"], "version 3\nadvert_int 0.1"),
        "unicast" => new(
            IPv4, ["--advert-ms", "100", "--unicast-source", "10.99.0.1", "--unicast-peer", "10.99.0.2"],
            "version 3\nadvert_int 0.1\nunicast_src_ip 10.99.0.2\nunicast_peer {\n10.99.0.1\n}"),
        "virtual MAC" => new(IPv4, ["--advert-ms", "100", "--use-vmac"], "version 3\nadvert_int 0.1\nuse_vmac"),
        _ => throw new ArgumentOutOfRangeException(nameof(name), name, "There is no such dialect."),
    };

    /// <summary>The same with 2 s instead of 100 ms between advertisements, for an owner that may be late.</summary>
    public Dialect Patient => this with
    {
        Arguments = [.. Arguments.Select(static argument => argument == "100" ? "2000" : argument)],
        Configuration = Configuration.Replace("advert_int 0.1", "advert_int 2", StringComparison.Ordinal),
    };

    public string[] ArgumentsFor(int priority) =>
        ["--vrid", "51", "--priority", $"{priority}", "--vip", VirtualAddress, .. Arguments];

    public string ConfigurationFor(int priority) =>
        $"virtual_router_id 51\npriority {priority}\nvirtual_ipaddress {{\n{VirtualAddress}\n}}\n{Configuration}";
}
