using System.Diagnostics;
using System.Net;
using Coordination.Load.Measuring;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Load.Raw;

/// <summary>
/// Sends requests and reads answers. Without a rate, a fixed number is in flight on each connection, and each answer is
/// followed by a new request. With a rate, latency counts from the moment at which a request was due. So a server that
/// stalls cannot hide it by slowing the load down. Connections are distributed over the members of a cluster.
/// </summary>
internal sealed class RequestWorkload(IReadOnlyList<IPEndPoint> servers, LoadPlan plan, LoadTally tally) : IRawWorkload
{
    private readonly byte[] _sync = RawConnection.Frame(new SyncRequest(plan.Root));
    private readonly RequestFrames _frames = new(plan);
    private readonly RawConnection[] _connections = new RawConnection[plan.Connections];
    private readonly int _answerBytes = AnswerBytesOf(plan);
    private RawLoop? _loop;
    private long _started;
    private long _bursts;

    // A request waits for the next tick, and this wait counts as latency. Single requests need the longer tick to leave
    // together.
    public TimeSpan? Tick => plan.Rate > 0 ? TimeSpan.FromMicroseconds(plan.Burst > 1 ? 20 : 200) : null;

    public void Start(RawLoop loop)
    {
        _loop = loop;
        byte[] greeting = RawConnection.Greeting();
        for (int i = 0; i < _connections.Length; i++)
            _connections[i] = RawConnection.OpenSession(servers[i % servers.Count], greeting);
        _started = Stopwatch.GetTimestamp();
        foreach (RawConnection connection in _connections)
        {
            loop.Add(connection);
            if (plan.Rate == 0)
                Ask(connection, plan.Depth, Stopwatch.GetTimestamp());
        }
    }

    public void OnReceived(RawConnection connection, long now)
    {
        int answers = 0;
        while (connection.TryTake(out ReadOnlySpan<byte> frame))
        {
            if (TryTake(connection, frame, now))
                answers++;
        }

        if (plan.Rate == 0 && answers > 0)
            Ask(connection, answers, now);
    }

    public void OnEnded(RawConnection connection)
    {
        tally.Fail("the server ended the connection");
        _loop!.Remove(connection); // Not null: it has started.
    }

    public void OnTick(long now)
    {
        double ticksPerBurst = (double)Stopwatch.Frequency * plan.Burst / plan.Rate;
        long due = (long)((now - _started) / ticksPerBurst);
        long first = _bursts;
        for (; _bursts < due; _bursts++)
        {
            long dueAt = _started + (long)((_bursts + 1) * ticksPerBurst);
            for (int i = 0; i < plan.Burst; i++)
                AskOne(_connections[_bursts % _connections.Length], dueAt);
        }

        for (long burst = Math.Max(first, due - _connections.Length); burst < due; burst++)
            _loop!.Send(_connections[burst % _connections.Length]); // Not null: it has started.
    }

    // A stall that lasts until the end would otherwise be in no percentile.
    public void OnOver(long now)
    {
        foreach (long sentAt in _connections.SelectMany(static connection => connection.Unanswered))
            tally.Latency.Record(now - sentAt);
    }

    private void Ask(RawConnection connection, int count, long now)
    {
        for (int i = 0; i < count; i++)
            AskOne(connection, now);
        _loop!.Send(connection); // Not null: it has started.
    }

    // A read behind a sync sees all that was answered before: both are sent at once, and count as one.
    private void AskOne(RawConnection connection, long now)
    {
        if (plan.Operation == LoadOperation.SyncedGet)
            connection.Ask(_sync, now);
        connection.Ask(_frames.Next(connection.Key), now);
    }

    /// <summary>Takes an answer. Returns false for the answer to a sync, as another one follows.</summary>
    private bool TryTake(RawConnection connection, ReadOnlySpan<byte> frame, long now)
    {
        if (AnswerDecoder.ReadHeader(frame, out ReplyHeader header) != DecodeFault.None
            || !connection.TryMatch(header, out long sentAt))
        {
            throw new IOException($"The server answered {header.Xid} out of turn.");
        }

        bool isSync = plan.Operation == LoadOperation.SyncedGet && header.Xid % 2 == 1; // They take turns from 1 on.
        if (header.Code != ErrorCode.Ok)
            tally.Fail($"{header.Code}");
        else if (isSync)
            return false;
        else if (frame.Length < _answerBytes)
            tally.Fail($"an answer of {frame.Length} bytes");
        else
            tally.Record(sentAt, now);
        return !isSync;
    }

    // The length of the shortest correct answer.
    private static int AnswerBytesOf(LoadPlan plan)
    {
        const int StatBytes = 68;
        return ReplyHeader.Length + plan.Operation switch
        {
            LoadOperation.Get or LoadOperation.SyncedGet => sizeof(int) + plan.DataLength + StatBytes,
            LoadOperation.Create => sizeof(int) + plan.Parent(0).Value.Length,
            _ => StatBytes,
        };
    }
}
