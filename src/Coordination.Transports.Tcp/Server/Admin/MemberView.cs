using System.Globalization;
using System.Text;

namespace Coordination.Transports.Tcp.Server.Admin;

/// <summary>A member of an ensemble of several, as <c>/zookeeper/config</c> names it.</summary>
/// <param name="Id">Its number.</param>
/// <param name="Address">Its address for the other members.</param>
/// <param name="ElectionAddress">The same with the port for elections.</param>
/// <param name="IsVoter">Whether it votes.</param>
internal sealed record MemberView(int Id, string Address, string ElectionAddress, bool IsVoter)
{
    private const string Prefix = "server.";

    /// <summary>All members; none if the server stands alone.</summary>
    public static IReadOnlyList<MemberView> ListOf(CoordinationServer server) => server.Ensemble.Mode == "standalone"
        ? []
        : [.. Encoding.UTF8.GetString(server.Ensemble.Members().Span).Split('\n').Select(Read).OfType<MemberView>()];

    /// <summary>The server itself; null if it stands alone.</summary>
    public static MemberView? OwnOf(CoordinationServer server)
    {
        int self = server.Ensemble.Options.Replica;
        return ListOf(server).FirstOrDefault(member => member.Id == self);
    }

    // server.1=host:7101:0:participant. Elections use the first port too.
    private static MemberView? Read(string line)
    {
        if (!line.StartsWith(Prefix, StringComparison.Ordinal)
            || line[Prefix.Length..].Split('=') is not [var id, var rest]
            || !int.TryParse(id, NumberStyles.None, CultureInfo.InvariantCulture, out int number))
            return null;
        string[] parts = rest.Split(';')[0].Split(':');
        if (parts.Length < 4)
            return null;
        string address = string.Join(':', parts[..^2]); // One of IPv6 has colons itself.
        return new MemberView(number, address, address, parts[^1] == "participant");
    }
}
