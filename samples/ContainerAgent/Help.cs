namespace Coordination.Samples.ContainerAgent;

/// <summary>The answer to <c>--help</c>.</summary>
internal static class Help
{
    public const string Text = """
        HOST:PORT [run IMAGE]  registers the containers of this machine's engine, and runs one of an image
        tree                   is a server: --listen HOST:PORT --data DIR [--tick-ms N]

        These need --connect SERVERS and --root PATH, and can have --session-ms N:
        agent                  registers the containers of an engine: --engine unix://SOCKET --host NAME [--host-ip IP]
                               [--expose labelled|all] [--engine-timeout-ms N] [--engine-grace-ms N] [--resync-ms N]
                               [--state FILE]
        instances              prints the registered containers: [--follow]
        pool host              offers a host: --name NAME --cpu MILLIS --mem MIB --disk MIB --net MBIT [--state FILE]
        pool tenant            creates or replaces a tenant: --name NAME --weight W [--quota cpu=4000,mem=8192]
        pool work              claims, resizes and releases slices, as the JSON lines of its input ask
        pool slices            prints hosts, tenants and slices: [--follow]
        pool report            prints what is used of the pool
        """;
}
