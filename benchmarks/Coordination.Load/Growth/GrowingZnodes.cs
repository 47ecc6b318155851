using System.Net;
using Coordination.Load.Raw;
using Coordination.Requests;

namespace Coordination.Load.Growth;

/// <summary>
/// Znodes of 100 bytes. Each operation takes a znode, or a parent, at random from the whole tree. Gets and sets are
/// also measured on the same few znodes again and again. The difference is the cost of misses in caches.
/// </summary>
/// <param name="name">The heading of its rows.</param>
/// <param name="perParent">The number of children of each parent.</param>
internal sealed class GrowingZnodes(string name, int perParent) : IGrowing
{
    // Enough that the next turn does not find these znodes in the processor's caches.
    private const int Drawn = 200_000;

    // Few enough that the smallest tree only doubles.
    private const int Created = 1_000;

    private const int Few = 1_000;

    private readonly byte[] _data = new byte[100];
    private readonly Random _random = new(1);
    private int _count;

    public string Name => name;

    public IReadOnlyList<int> Sizes { get; } = [1_000, 10_000, 100_000, 1_000_000];

    public IReadOnlyList<string> Operations { get; } =
        ["get", "set", $"get, of the same {Few:N0}", $"set, of the same {Few:N0}", "create", "delete"];

    public double[] Measure(IPEndPoint server, int size, CostMeter meter)
    {
        using RawConnection client = RawConnection.OpenSession(server, RawConnection.Greeting());
        client.AskAll(GrowTo(size));
        ZPath[] drawn = [.. Enumerable.Range(0, Math.Min(Drawn, 10 * size)).Select(_ => PathOf(_random.Next(size)))];
        byte[][] gets = [.. drawn.Select(path => RawConnection.Frame(new GetDataRequest(path)))];
        byte[][] sets = [.. drawn.Select(path => RequestFrames.SetFrame(path, _data))];
        byte[][] deletes = [];
        return
        [
            .. meter.Measure(() => client.AskAll(gets)),
            .. meter.Measure(() => client.AskAll(sets)),
            .. meter.Measure(() => client.AskAll(AgainAndAgain(gets)), () => client.AskAll(AgainAndAgain(sets))),
            .. meter.Measure(Create, () => client.AskAll(deletes)),
        ];

        int Create()
        {
            ZPath[] paths = [.. Enumerable.Range(0, Created).Select(i => NewPath(_random.Next(size), i))];
            byte[][] creates = [.. paths.Select(path => RequestFrames.CreateFrame(path, _data))];
            deletes = [.. paths.Select(path => RawConnection.Frame(new DeleteRequest(path, Version: -1)))];
            return client.AskAll(creates);
        }
    }

    public void Dispose()
    {
        // The znodes end with the server.
    }

    private static IEnumerable<byte[]> AgainAndAgain(byte[][] requests) =>
        Enumerable.Range(0, Drawn / 2).Select(i => requests[i % Few]);

    private IEnumerable<byte[]> GrowTo(int size)
    {
        for (; _count < size; _count++)
        {
            if (_count % perParent == 0)
                yield return RequestFrames.CreateFrame(ParentOf(_count), []);
            yield return RequestFrames.CreateFrame(PathOf(_count), _data);
        }
    }

    private ZPath ParentOf(int znode) => ZPath.Root / $"d{znode / perParent:D4}";

    private ZPath PathOf(int znode) => ParentOf(znode) / $"z{znode:D7}";

    private ZPath NewPath(int neighbour, int number) => ParentOf(neighbour) / $"z{neighbour:D7}-{number}";
}
