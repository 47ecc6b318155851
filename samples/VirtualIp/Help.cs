namespace Coordination.Samples.VirtualIp;

/// <summary>The answer to <c>--help</c>.</summary>
internal static class Help
{
    public const string Text = """
        Keeps a virtual IP alive until SIGTERM, SIGINT or SIGHUP. It needs Linux, CAP_NET_ADMIN and CAP_NET_RAW.

          --interface NAME              the network interface (required)
          --vip ADDRESS/LENGTH          a virtual address; repeat it for more (required)
          --priority N                  1 to 255; the highest one owns the address (required)
          --preempt true|false          whether a higher priority takes the address from its owner (true)
          --garp-repeat N               announcements in a row (5)
          --garp-delay-ms N             the time until they are sent again (5000)
          --garp-refresh-ms N           the time between later ones (10000)

        By VRRP, also together with keepalived:
          --vrid N                      the virtual router, 1 to 255 (required)
          --version 3|2                 the version of VRRP (3)
          --advert-ms N                 the time between advertisements (1000)
          --state backup|master         the state that the host expects at its start (backup)
          --preempt-delay-ms N          the time before it takes the address from a lower priority (0)
          --unicast-peer ADDRESS        a host to send to, in place of the multicast group; repeat it for more
          --unicast-source ADDRESS      the address of this host that advertisements come from
          --auth-pass TEXT              the password of version 2
          --checksum pseudo|plain       whether the checksum covers the pseudo-header (pseudo)
          --answer-better true|false    whether an owner advertises once more when it hears a better one (true)
          --accept true|false           whether the owner accepts packets to the address (true)
          --use-vmac                    the address gets a virtual MAC address
          --vip-lifetime-s N            the time after which a dead process loses the address; 0 for never (0)

        By an election in the tree:
          --connect HOST:PORT,...       the servers
          --path PATH                   the znode of the election (required)
          --session-ms N                the session timeout (10000)

        The same in a .NET host:
          host [PRIORITY]               10.0.0.100/24 follows a web server on port 8080
          gateway PRIORITY INNER OUTER  two addresses move together
        """;
}
