using System.Globalization;
using System.Text;
using Coordination.Tests.Tree.Reference.Scripts;
using Coordination.Transports;

namespace Coordination.Interop.Tests.Imports;

/// <summary>All znodes that a server has, a line of text each.</summary>
internal static class StoredZnodes
{
    public static async Task<IReadOnlyList<string>> ReadAsync(ITransport transport)
    {
        var options = new CoordinationClientOptions { SessionTimeout = TimeSpan.FromSeconds(40) };
        options.Auth.Add(new AuthCredentials(Credential.Super.Scheme, Encoding.UTF8.GetBytes(Credential.Super.Text)));
        await using CoordinationClient client = await CoordinationClient.ConnectAsync(transport, options);
        var lines = new List<string>();
        var waiting = new Stack<ZPath>([ZPath.Root]);
        while (waiting.TryPop(out ZPath path))
        {
            ZNode znode = await client.GetAsync(path);
            IEnumerable<Acl> acl = (await client.GetAclAsync(path)).Acl;
            string data = Convert.ToHexString(znode.Data.Span);
            lines.Add(string.Create(
                CultureInfo.InvariantCulture, $"{path} {znode.Stat} {data} {string.Join(' ', acl)}"));
            foreach (string name in (await client.GetChildrenAsync(path)).Names)
                waiting.Push(path / name);
        }

        lines.Sort(StringComparer.Ordinal);
        return lines;
    }
}
