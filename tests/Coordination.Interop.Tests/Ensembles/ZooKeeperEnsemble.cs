using System.Net;
using Coordination.Interop.Tests.ZooKeeper;

namespace Coordination.Interop.Tests.Ensembles;

/// <summary>Three real ZooKeepers that are one ensemble, each a process of its own on free ports.</summary>
internal sealed class ZooKeeperEnsemble : IAsyncDisposable
{
    private const int Size = 3;
    private const int Attempts = 3;

    // In ZooKeeper 3.8.0 a follower may confirm an old write before it confirms its new leader. That leader then waits
    // for the whole initLimit, and logs "NEWLEADER ACK is from a different epoch". Sessions must outlast that wait.
    private const int InitLimitMs = 10_000;

    private ZooKeeperEnsemble(ZooKeeperServer[] members, QuorumLinks links) => (Members, Links) = (members, links);

    public IReadOnlyList<ZooKeeperServer> Members { get; }

    /// <summary>What the members say to each other, which can be held back or cut.</summary>
    public QuorumLinks Links { get; }

    /// <summary>As clients take it: all of them.</summary>
    public string ConnectString => string.Join(',', Members.Select(member => member.ConnectString));

    /// <summary>Starts one and waits until all serve.</summary>
    public static async Task<ZooKeeperEnsemble> StartAsync(ZooKeeperServerOptions options)
    {
        for (int attempt = 1; ; attempt++)
        {
            ZooKeeperEnsemble ensemble = Launch(options);
            bool[] areUp = await Task.WhenAll(ensemble.Members.Select(member => member.IsUpAsync()));
            if (areUp.All(isUp => isUp))
                return ensemble;

            // Somebody may have taken a port between our asking and a server's.
            await ensemble.DisposeAsync();
            if (attempt == Attempts)
                throw new InvalidOperationException("The ensemble did not start.");
        }
    }

    /// <summary>The member that serves a session.</summary>
    public async Task<ZooKeeperServer> FindServingAsync(SessionId session)
    {
        foreach (ZooKeeperServer member in Members)
        {
            if ((await member.AskAsync("cons")).Contains($"sid={session},", StringComparison.Ordinal))
                return member;
        }

        throw new InvalidOperationException($"Nobody serves {session}.");
    }

    /// <summary>The number of a member that follows another, which leads.</summary>
    public async Task<int> FindFollowerAsync()
    {
        for (int i = 0; i < Members.Count; i++)
        {
            if (await Members[i].FollowsAsync())
                return i;
        }

        throw new InvalidOperationException("No member follows.");
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ZooKeeperServer member in Members)
            await member.DisposeAsync();
        await Links.DisposeAsync();
    }

    private static ZooKeeperEnsemble Launch(ZooKeeperServerOptions options)
    {
        int[] ports = FreePorts.Draw(3 * Size);
        var links = new QuorumLinks(
        [
            .. Enumerable.Range(0, Size).Select(i =>
                ($"{IPAddress.Loopback}:{ports[Size + i]}", ports[(2 * Size) + i])),
        ]);
        string[] patience = [$"initLimit={InitLimitMs / options.TickTimeMs}", $"syncLimit={options.SyncLimit}"];
        return new ZooKeeperEnsemble(
            [
                .. Enumerable.Range(0, Size).Select(i =>
                    ZooKeeperServer.Launch(options, ports[i], (i + 1, [.. patience, .. links.Members[i]]))),
            ],
            links);
    }
}
