using System.Net;
using Coordination.Load.Raw;

namespace Coordination.Load.Comparisons;

/// <summary>Fills servers before their memory is measured.</summary>
internal static class Filling
{
    /// <summary>If a load sets this many of a million znodes, each snapshot has to write the whole tree.</summary>
    public const int SpreadZnodes = 200_000;

    private const int ZnodesPerDirectory = 1_000;
    private const int DataLength = 100;

    /// <summary>Creates znodes of 100 bytes, a thousand in each directory.</summary>
    public static IDisposable Znodes(IPEndPoint server, int count)
    {
        RawConnection connection = RawConnection.OpenSession(server, RawConnection.Greeting());
        connection.AskAll(Creates(count));
        return connection;
    }

    /// <summary>The path of one of these znodes.</summary>
    public static ZPath PathOf(int znode) => DirectoryOf(znode) / $"z{znode % ZnodesPerDirectory:D4}";

    /// <summary>Opens idle sessions.</summary>
    public static IDisposable Sessions(IPEndPoint server, int count)
    {
        const int ReceiveBytes = 512;
        byte[] greeting = RawConnection.Greeting();
        var sessions = new SessionList();
        for (int i = 0; i < count; i++)
            sessions.Add(RawConnection.OpenSession(server, greeting, ReceiveBytes));
        return sessions;
    }

    private static ZPath DirectoryOf(int znode) => ZPath.Root / $"d{znode / ZnodesPerDirectory:D4}";

    private static IEnumerable<byte[]> Creates(int count)
    {
        byte[] data = new byte[DataLength];
        for (int i = 0; i < count; i++)
        {
            if (i % ZnodesPerDirectory == 0)
                yield return RequestFrames.CreateFrame(DirectoryOf(i), []);
            yield return RequestFrames.CreateFrame(PathOf(i), data);
        }
    }

    private sealed class SessionList : List<RawConnection>, IDisposable
    {
        public void Dispose() => ForEach(session => session.Dispose());
    }
}
