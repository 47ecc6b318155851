namespace Coordination.Interop.Tests.VirtualIp;

/// <summary>
/// A network between the hosts of the <see cref="Lab"/>: a switch on host 3, to which the others are connected. All
/// hosts call their interface by the name of the network.
/// </summary>
/// <param name="lab">The hosts.</param>
/// <param name="name">The name.</param>
/// <param name="subnet">The first three numbers of all addresses. The last one is the number of the host.</param>
internal sealed class LabNetwork(Lab lab, string name, string subnet)
{
    /// <summary>The Ethernet address of a host.</summary>
    public static string MacOf(int host) => $"02:00:00:00:00:0{host}";

    public string AddressOf(int host) => $"{subnet}.{host}";

    public async Task SetUpAsync()
    {
        string address = MacOf(Lab.Neighbour);
        await lab.ConfigureAsync(Lab.Neighbour, $"link add name {name} address {address} type bridge mcast_snooping 0");
        await StartAsync(Lab.Neighbour);
        foreach (int host in lab.Hosts)
        {
            string port = PortOf(host);
            string there = $"name {name} address {MacOf(host)} netns {lab.HostOf(host)}";
            await lab.ConfigureAsync(
                Lab.Neighbour,
                $"link add name {port} type veth peer {there}",
                $"link set dev {port} addrgenmode none master {name}",
                $"link set dev {port} up");
            await StartAsync(host);
        }
    }

    /// <summary>Cuts the cable of a host. The host notices it.</summary>
    public Task CutAsync(int host) => lab.ConfigureAsync(Lab.Neighbour, $"link set dev {PortOf(host)} down");

    /// <summary>Connects a host again.</summary>
    public Task HealAsync(int host) => lab.ConfigureAsync(Lab.Neighbour, $"link set dev {PortOf(host)} up");

    /// <summary>Keeps hosts 1 and 2 from hearing each other. Host 3 hears both, and they notice nothing.</summary>
    public Task SplitAsync() => IsolateAsync("on");

    /// <summary>Ends a split.</summary>
    public Task JoinAsync() => IsolateAsync("off");

    /// <summary>
    /// Loses every packet of one host to another, and neither notices it: the packets go to an Ethernet address that no
    /// host has. The other direction stays as it is.
    /// </summary>
    public Task LoseAsync(int from, int to) => AddressFramesAsync(from, to, MacOf(0));

    /// <summary>Lets the packets of one host reach another again.</summary>
    public Task DeliverAsync(int from, int to) => AddressFramesAsync(from, to, MacOf(to));

    private Task AddressFramesAsync(int from, int to, string mac) =>
        lab.ConfigureAsync(from, $"neighbour replace {AddressOf(to)} lladdr {mac} dev {name} nud permanent");

    private Task IsolateAsync(string choice) => lab.ConfigureAsync(
        Lab.Neighbour,
        $"link set dev {PortOf(1)} type bridge_slave isolated {choice}",
        $"link set dev {PortOf(2)} type bridge_slave isolated {choice}");

    // The link-local address can be used at once: there is no search for another owner.
    private Task StartAsync(int host) => lab.ConfigureAsync(
        host,
        $"link set dev {name} addrgenmode none",
        $"link set dev {name} up",
        $"address add {AddressOf(host)}/24 dev {name}",
        $"address add fe80::{host}/64 dev {name} nodad");

    private string PortOf(int host) => $"{name}-{host}";
}
