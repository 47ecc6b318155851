using System.Diagnostics;

namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>What the kernel and the neighbours of a host see of our sample.</summary>
public sealed class LinuxHostTests
{
    private const string VirtualAddress = "10.99.0.100/24";

    private static readonly string[] Arguments = ArgumentsFor("100");

    [Fact]
    public async Task The_kernel_removes_the_address_of_a_process_that_was_killed()
    {
        await using Lab lab = await Lab.CreateAsync();
        await using LabProcess kernel = lab.Start(1, "ip", "monitor", "address");
        await using LabProcess ours = lab.StartOurs(1, [.. Arguments, "--vip-lifetime-s", "2"]);
        await kernel.WaitForAsync(VirtualAddress);

        await ours.KillAsync();

        // It says "Deleted" before the address. A process that was late has put the address back before it was killed.
        string line;
        do
            line = await kernel.WaitForAsync(VirtualAddress);
        while (!line.Contains("Deleted", StringComparison.Ordinal) || await lab.HasAsync(1, VirtualAddress));
    }

    [Fact]
    public async Task The_owner_of_an_address_keeps_it_when_the_process_ends()
    {
        await using Lab lab = await Lab.CreateAsync();
        await lab.ConfigureAsync(1, $"address add {VirtualAddress} dev {Lab.Interface}");
        await using LabProcess ours = lab.StartOurs(1, ArgumentsFor("255"));
        await ours.WaitForAsync(StateLines.OursOwns);

        Assert.Equal(0, await ours.EndAsync());

        Assert.True(await lab.HasAsync(1, VirtualAddress));
    }

    [Fact]
    public async Task A_closed_terminal_leaves_no_address_behind()
    {
        await using Lab lab = await Lab.CreateAsync();
        await using LabProcess ours = lab.StartOurs(1, Arguments);
        await ours.WaitForAsync(StateLines.OursOwns);

        Assert.Equal(0, await ours.EndAsync("HUP"));

        Assert.False(await lab.HasAsync(1, VirtualAddress));
    }

    [Fact]
    public async Task The_sample_warns_of_a_router_with_another_version()
    {
        await using Lab lab = await Lab.CreateAsync();
        await using LabProcess ours = lab.StartOurs(1, Arguments);

        await using LabProcess other = lab.StartOurs(2, [.. ArgumentsFor("255", "1000"), "--version", "2"]);

        Assert.True(await ours.WarnsAsync(8101));
    }

    [Theory]
    [InlineData("10.99.0.2", true)]
    [InlineData("10.99.0.1", false)]
    public async Task A_source_that_the_host_does_not_have_is_warned_of(string source, bool isWarnedOf)
    {
        await using Lab lab = await Lab.CreateAsync();
        await using LabProcess ours = lab.StartOurs(1, [.. Arguments, "--unicast-source", source]);
        await ours.WaitForAsync(StateLines.OursOwns);

        await ours.EndAsync();

        Assert.Equal(isWarnedOf, await ours.WarnsAsync(8054));
    }

    [Fact]
    public async Task An_address_that_a_killed_process_has_left_is_not_taken_for_one_of_the_host()
    {
        await using Lab lab = await Lab.CreateAsync();
        await using LabProcess killed = lab.StartOurs(1, ArgumentsFor("255", intervalMs: "10000"));
        await killed.WaitForAsync(StateLines.OursOwns);
        await killed.KillAsync();
        Assert.True(await lab.HasAsync(1, VirtualAddress));

        await using LabProcess ours = lab.StartOurs(1, ArgumentsFor("255"));
        await ours.WaitForAsync(StateLines.OursOwns);
        Assert.Equal(0, await ours.EndAsync());

        Assert.False(await lab.HasAsync(1, VirtualAddress));
    }

    [Theory]
    [InlineData("--accept", "true")] // As by default.
    [InlineData("--use-vmac")]
    public async Task A_second_process_of_a_host_takes_nothing_from_the_owner(params string[] options)
    {
        const string Begin = "127.0.1.1/32";
        const string End = "127.0.1.2/32";
        await using Lab lab = await Lab.CreateAsync();
        // An owner that is three intervals late gives the address up.
        await using LabProcess owner = lab.StartOurs(1, [.. ArgumentsFor("100", intervalMs: "2000"), .. options]);
        await owner.WaitForAsync(StateLines.OursOwns);
        await using LabProcess kernel = lab.Start(1, "ip", "monitor", "address", "link");
        await kernel.WaitForChangeAsync(
            Begin, () => lab.ConfigureAsync(1, $"address add {Begin} dev lo", $"address delete {Begin} dev lo"));

        // It does not hear the first one, as both have the same interface.
        await using LabProcess second = lab.StartOurs(1, [.. Arguments, .. options]);
        await second.WaitForAsync(StateLines.OursOwns);
        Assert.Equal(0, await second.EndAsync());

        await lab.ConfigureAsync(1, $"address add {End} dev lo");
        string line;
        while (!(line = await kernel.ReadAsync()).Contains(End, StringComparison.Ordinal))
        {
            if (!line.Contains(Begin, StringComparison.Ordinal))
                Assert.DoesNotContain("Deleted", line, StringComparison.Ordinal);
        }

        Assert.True(await lab.HasAsync(1, VirtualAddress));
    }

    [Theory]
    [InlineData("version 3", "10.99.0.100")]
    [InlineData("version 2", "10.99.0.100")]
    [InlineData("IPv6", "fe80::64")]
    public async Task Wireshark_finds_nothing_wrong_with_our_advertisements(string name, string address)
    {
        await using Lab lab = await Lab.CreateAsync("tshark");
        await using LabProcess wireshark = lab.Start(
            2, "tshark", "-l", "-i", Lab.Interface, "-f", "ip proto 112 or ip6 proto 112", "-T", "fields",
            "-e", "vrrp.checksum.status", "-e", "vrrp.ip_addr", "-e", "vrrp.ipv6_addr", "-e", "_ws.malformed");
        await wireshark.WaitForAsync("Capture started");
        await using LabProcess ours = lab.StartOurs(1, Dialect.Of(name).ArgumentsFor(priority: 100));

        string line = await wireshark.WaitForAsync(address);

        Assert.Equal(["1", address], line.Split('\t', StringSplitOptions.RemoveEmptyEntries)); // 1: it is right.
    }

    [Fact]
    public async Task A_new_owner_announces_the_address_five_times()
    {
        await using Lab lab = await Lab.CreateAsync("tshark");
        await using LabProcess neighbour = lab.Start(
            2, "tshark", "-l", "-i", Lab.Interface, "-f", "arp", "-Y", "arp.isgratuitous", "-T", "fields",
            "-e", "arp.src.proto_ipv4", "-e", "arp.dst.proto_ipv4");
        await neighbour.WaitForAsync("Capture started");
        await using LabProcess ours = lab.StartOurs(1, Arguments);

        for (int i = 0; i < 5; i++)
            Assert.Equal("10.99.0.100\t10.99.0.100", await neighbour.WaitForAsync("10.99.0.100"));
    }

    [Theory]
    [InlineData("version 3", "00:00:5e:00:01:33", "10.99.0.100")]
    [InlineData("IPv6", "00:00:5e:00:02:33", "fe80::64", "1")] // 1: the checksum is right.
    public async Task An_address_with_a_virtual_MAC_is_announced_by_it(string name, params string[] announcement)
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("tshark");
        await using LabProcess neighbour = lab.Start(
            2, "tshark", "-l", "-i", Lab.Interface, "-f", "arp or icmp6",
            "-Y", "arp.isgratuitous or icmpv6.type == 136", "-T", "fields",
            "-e", "eth.src", "-e", "arp.src.proto_ipv4", "-e", "icmpv6.nd.na.target_address",
            "-e", "icmpv6.checksum.status", "-e", "_ws.malformed");
        await neighbour.WaitForAsync("Capture started");
        await using LabProcess ours = lab.StartOurs(1, [.. Dialect.Of(name).ArgumentsFor(priority: 100), "--use-vmac"]);

        string line = await neighbour.WaitForAsync(announcement[1]);

        Assert.Equal(announcement, line.Split('\t', StringSplitOptions.RemoveEmptyEntries));
    }

    [Fact]
    public async Task The_switches_learn_a_virtual_MAC_from_the_owner_only()
    {
        await using Lab lab = await Lab.CreateForSlowTestAsync("tshark");
        await using LabProcess neighbour = lab.Start(
            2, "tshark", "-l", "-i", Lab.Interface, "-f", "ether src 00:00:5e:00:01:33", "-T", "fields",
            "-e", "frame.protocols");
        await neighbour.WaitForAsync("Capture started");
        await using LabProcess ours = lab.StartOurs(1, [.. Arguments, "--use-vmac"]);

        Assert.Equal("eth:ethertype:ip:vrrp", await neighbour.WaitForAsync("eth:"));
    }

    [Fact]
    public async Task The_virtual_MAC_of_IPv6_answers_no_ARP_request_for_the_host()
    {
        const string Connects = "exec 3<>/dev/tcp/10.99.0.1/9; exec 3<>/dev/tcp/10.99.0.2/9";
        await using Lab lab = await Lab.CreateForSlowTestAsync("tshark", "bash");
        await using LabProcess ours =
            lab.StartOurs(1, [.. Dialect.Of("IPv6").ArgumentsFor(priority: 100), "--use-vmac"]);
        await ours.WaitForAsync(StateLines.OursListens);
        await using LabProcess wireshark = lab.Start(
            Lab.Neighbour, "tshark", "-l", "-i", Lab.Interface, "-f", "arp[6:2] = 2", "-T", "fields",
            "-e", "frame.protocols", "-e", "eth.src");
        await wireshark.WaitForAsync("Capture started");

        await using LabProcess client = lab.Start(Lab.Neighbour, "bash", "-c", Connects);

        foreach (int host in lab.Hosts)
            Assert.Equal($"eth:ethertype:arp\t{LabNetwork.MacOf(host)}", await wireshark.WaitForAsync("eth:"));
    }

    [Fact]
    public async Task A_neighbour_that_knows_a_former_owner_learns_the_present_one()
    {
        const string Entry = "10.99.0.100 dev lab0 nud stale lladdr";
        await using Lab lab = await Lab.CreateForSlowTestAsync();
        await using LabProcess ours = lab.StartOurs(1, [.. Arguments, "--garp-refresh-ms", "1000"]);
        await ours.WaitForAsync(StateLines.OursOwns);
        await using LabProcess neighbour = lab.Start(Lab.Neighbour, "ip", "monitor", "neigh");

        await neighbour.WaitForChangeAsync(LabNetwork.MacOf(2), () => lab.ConfigureAsync(
            Lab.Neighbour,
            $"neigh replace {Entry} {LabNetwork.MacOf(Lab.Neighbour)}",
            $"neigh replace {Entry} {LabNetwork.MacOf(2)}"));

        await neighbour.WaitForAsync(LabNetwork.MacOf(1));
    }

    [Theory]
    [InlineData("true", "0x0014")]  // RST and ACK: nothing listens there.
    [InlineData("false", "0x0002")] // SYN, once more.
    public async Task An_owner_that_does_not_accept_packets_leaves_a_connect_to_the_address_unanswered(
        string accepts, string next)
    {
        const string Connect = "exec 3<>/dev/tcp/10.99.0.100/9";
        await using Lab lab = await Lab.CreateForSlowTestAsync("tshark", "bash");
        await using LabProcess ours = lab.StartOurs(1, [.. Arguments, "--vip-lifetime-s", "3", "--accept", accepts]);
        await ours.WaitForAsync(StateLines.OursOwns);
        await using LabProcess wireshark = lab.Start(
            Lab.Neighbour, "tshark", "-l", "-i", Lab.Interface, "-f", "tcp port 9", "-T", "fields", "-e", "tcp.flags");
        await wireshark.WaitForAsync("Capture started");

        await using LabProcess client = lab.Start(Lab.Neighbour, "bash", "-c", Connect);

        Assert.Equal("0x0002", await wireshark.WaitForAsync("0x00"));
        Assert.Equal(next, await wireshark.WaitForAsync("0x00"));
    }

    [Fact]
    public async Task A_process_still_hears_the_others_after_its_interface_was_replaced_many_times()
    {
        const int MostGroups = 20; // Of one socket (ip-sysctl: igmp_max_memberships).
        await using Lab lab = await Lab.CreateForSlowTestAsync();
        await using LabProcess ours = lab.StartOurs(1, Arguments);
        await ours.WaitForAsync(StateLines.OursListens);

        for (int i = 0; i <= MostGroups; i++)
        {
            await lab.ConfigureAsync(1, $"link delete {Lab.Interface}");
            await ours.WaitForAsync(StateLines.OursIsUnfit);
            await lab.ConfigureAsync(
                1,
                $"link add name {Lab.Interface} type veth peer name other",
                "link set dev other up",
                $"link set dev {Lab.Interface} up",
                $"address add {lab.Link.AddressOf(1)}/24 dev {Lab.Interface}");
            await ours.WaitForAsync(StateLines.OursListens);
        }

        await using LabProcess groups = lab.Start(1, "ip", "maddress", "show", "dev", Lab.Interface);
        await groups.WaitForAsync("224.0.0.18");
    }

    [Fact]
    public async Task Unicast_peers_with_global_IPv6_addresses_hear_each_other()
    {
        // An owner that is three intervals late steps back by itself, and then names no other host.
        string[] common = ["--vrid", "51", "--advert-ms", "2000", "--vip", "fd00::100/64", "--state", "master"];
        await using Lab lab = await Lab.CreateAsync();
        foreach (int host in lab.Hosts)
            await lab.ConfigureAsync(host, $"address add fd00::{host}/64 dev {Lab.Interface} nodad");
        await using LabProcess lesser = lab.StartOurs(1, [.. common, "--priority", "100", "--unicast-peer", "fd00::2"]);
        await lesser.WaitForAsync(StateLines.OursOwns);

        await using LabProcess better = lab.StartOurs(2, [.. common, "--priority", "255", "--unicast-peer", "fd00::1"]);

        Assert.Contains(StateLines.OursListens, await lesser.WaitForAsync("\"fd00::2\""), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("-net_raw", "CAP_NET_RAW")]
    [InlineData("-net_admin", "CAP_NET_ADMIN")]
    public async Task A_missing_capability_is_named(string capabilities, string expected)
    {
        await using Lab lab = await Lab.CreateAsync();

        using Process ours = lab.StartRestricted(1, capabilities, Arguments);
        string errors = await ours.StandardError.ReadToEndAsync();
        await ours.WaitForExitAsync();

        Assert.Contains(expected, errors, StringComparison.Ordinal);
        Assert.NotEqual(0, ours.ExitCode);
    }

    private static string[] ArgumentsFor(string priority, string intervalMs = "100") =>
        ["--vrid", "51", "--priority", priority, "--advert-ms", intervalMs, "--vip", VirtualAddress];
}
