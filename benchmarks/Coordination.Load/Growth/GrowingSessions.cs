using System.Net;
using Coordination.Load.Raw;
using Coordination.Requests;

namespace Coordination.Load.Growth;

/// <summary>Sessions that send nothing, each with its connection. All watch one znode.</summary>
internal sealed class GrowingSessions : IGrowing
{
    private const int ReceiveBytes = 512;
    private const int InStep = 200;

    private static readonly ZPath Watched = ZPath.Parse("/watched");

    private readonly byte[] _greeting = RawConnection.Greeting();
    private readonly byte[] _get = RawConnection.Frame(new GetDataRequest(Watched));
    private readonly byte[] _close = RawConnection.Frame(new CloseSessionRequest());
    private readonly List<RawConnection> _sessions = [];

    public string Name => "sessions";

    public IReadOnlyList<int> Sizes { get; } = [1, 100, 1_000, 10_000];

    public IReadOnlyList<string> Operations { get; } =
        ["a get of one, one at a time", "open and close one more", "an idle second", "an event to all, per session"];

    public double[] Measure(IPEndPoint server, int size, CostMeter meter)
    {
        GrowTo(server, size);
        double idle = meter.MeasureIdle();
        return
        [
            .. meter.Measure(() => Repeat(() => _sessions[0].AskAll([_get]))),
            .. meter.Measure(() => Repeat(() => OpenAndClose(server))),
            idle,
            .. meter.Measure(Change),
        ];
    }

    public void Dispose() => _sessions.ForEach(session => session.Dispose());

    private static int Repeat(Func<int> operation) => Enumerable.Range(0, InStep).Sum(_ => operation());

    private void GrowTo(IPEndPoint server, int size)
    {
        byte[] watch = RawConnection.Frame(new AddWatchRequest(Watched, AddWatchMode.Persistent));
        _sessions.ForEach(session => session.AskAll([_get])); // Otherwise the oldest would expire.
        while (_sessions.Count < size)
        {
            RawConnection session = RawConnection.OpenSession(server, _greeting, ReceiveBytes);
            _sessions.Add(session);
            session.AskAll(_sessions.Count == 1 ? [RequestFrames.CreateFrame(Watched, []), watch] : [watch]);
        }
    }

    private int OpenAndClose(IPEndPoint server)
    {
        using RawConnection session = RawConnection.OpenSession(server, _greeting, ReceiveBytes);
        return session.AskAll([_close]);
    }

    // The first session makes the change. It gets its event before the answer.
    private int Change()
    {
        _sessions[0].AskAll([RequestFrames.SetFrame(Watched, [])]);
        foreach (RawConnection session in _sessions.Skip(1))
            session.AwaitFrame();
        return _sessions.Count;
    }
}
