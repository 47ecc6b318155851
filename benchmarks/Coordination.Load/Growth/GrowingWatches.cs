using System.Net;
using Coordination.Load.Raw;
using Coordination.Requests;

namespace Coordination.Load.Growth;

/// <summary>Persistent watches of one session, each on a znode of its own.</summary>
internal sealed class GrowingWatches : IGrowing
{
    private const int InStep = 50_000;

    private readonly byte[] _greeting = RawConnection.Greeting();
    private readonly byte[] _close = RawConnection.Frame(new CloseSessionRequest());
    private readonly Random _random = new(1);
    private int _znodes;

    public string Name => "watches";

    public IReadOnlyList<int> Sizes { get; } = [1, 100, 10_000, 100_000];

    public IReadOnlyList<string> Operations { get; } =
    [
        "a session arms all, per watch", "the end of this session, per watch", "a set that fires none",
        "a set that fires one",
    ];

    public double[] Measure(IPEndPoint server, int size, CostMeter meter)
    {
        // One more znode than watches: nobody watches the last.
        using RawConnection writer = RawConnection.OpenSession(server, _greeting);
        writer.AskAll(Enumerable.Range(_znodes, size + 1 - _znodes).Select(Create));
        _znodes = size + 1;

        byte[][] arms = [.. Enumerable.Range(0, size).Select(Arm)];
        RawConnection? watcher = null;
        double[] ofSession = meter.Measure(Begin, End);

        byte[][] unwatched = [.. Enumerable.Repeat(Set(size), InStep)];
        byte[][] watched = [.. Enumerable.Range(0, InStep).Select(_ => Set(_random.Next(size)))];
        Begin();
        double[] ofSets = meter.Measure(() => watcher!.AskAll(unwatched), () => watcher!.AskAll(watched)); // Begun.
        End();
        return [.. ofSession, .. ofSets];

        int Begin() => (watcher = RawConnection.OpenSession(server, _greeting)).AskAll(arms);

        int End()
        {
            using (watcher)
                watcher!.AskAll([_close]); // Not null: it has begun.
            writer.AskAll([Set(size)]); // The server may remove the watches after its answer.
            return size;
        }
    }

    public void Dispose()
    {
        // The znodes end with the server.
    }

    private static ZPath PathOf(int znode) => ZPath.Root / $"w{znode:D6}";

    private static byte[] Create(int znode) => RequestFrames.CreateFrame(PathOf(znode), []);

    private static byte[] Set(int znode) => RequestFrames.SetFrame(PathOf(znode), new byte[100]);

    private static byte[] Arm(int znode) =>
        RawConnection.Frame(new AddWatchRequest(PathOf(znode), AddWatchMode.Persistent));
}
