using Coordination.Ensemble.Internal;

namespace Coordination.Transports.Tcp.Server;

/// <summary>The counters of a server (ZooKeeper's <c>ServerStats</c>); written from many threads.</summary>
internal sealed class ServerCounters
{
    private long _received;
    private long _unasked;
    private long _receivedBytes;
    private long _sentBytes;
    private long _handshakes;
    private long _refused;
    private long _expired;

    /// <summary>Frames received.</summary>
    public long Received => Interlocked.Read(ref _received);

    /// <summary>Frames sent: answers, which are counted by their times alone, and all others.</summary>
    public long Sent => Interlocked.Read(ref _unasked) + Reads.Count + Updates.Count;

    /// <summary>Bytes received.</summary>
    public long ReceivedBytes => Interlocked.Read(ref _receivedBytes);

    /// <summary>Bytes sent.</summary>
    public long SentBytes => Interlocked.Read(ref _sentBytes);

    /// <summary>Requests for a session, new or not.</summary>
    public long Handshakes => Interlocked.Read(ref _handshakes);

    /// <summary>Sockets that were closed because they had not asked for a session in time.</summary>
    public long Expired => Interlocked.Read(ref _expired);

    /// <summary>Sockets that were closed at once because too many were open.</summary>
    public long Refused => Interlocked.Read(ref _refused);

    /// <summary>Times from the arrival of a request to its answer, for requests that change nothing.</summary>
    public LatencyHistogram Reads { get; } = new();

    /// <summary>The same times, for requests that may change the tree.</summary>
    public LatencyHistogram Updates { get; } = new();

    /// <summary>Shortest, mean and longest time from a request's arrival to its answer, in timestamps.</summary>
    public (long Min, double Mean, long Max) Latency
    {
        get
        {
            LatencySummary reads = Reads.Read();
            LatencySummary updates = Updates.Read();
            if (reads.Count == 0 || updates.Count == 0)
                reads = updates = reads.Count == 0 ? updates : reads;
            double mean = (reads.Sum + updates.Sum) / Math.Max(1, reads.Count + updates.Count);
            return (Math.Min(reads.Least, updates.Least), mean, Math.Max(reads.Most, updates.Most));
        }
    }

    public void CountReceived(int frames) => Interlocked.Add(ref _received, frames);

    public void CountReceivedBytes(int bytes) => Interlocked.Add(ref _receivedBytes, bytes);

    /// <summary>A frame that answers no request was sent: an event, or the answer to the handshake.</summary>
    public void CountUnasked(int bytes)
    {
        Interlocked.Increment(ref _unasked);
        Interlocked.Add(ref _sentBytes, bytes);
    }

    public void CountHandshake() => Interlocked.Increment(ref _handshakes);

    public void CountRefused() => Interlocked.Increment(ref _refused);

    public void CountExpired() => Interlocked.Increment(ref _expired);

    /// <summary>Frames of one connection were received together, and some of them answered at once.</summary>
    public void CountBurst(
        ref ConnectionCounters connection, TimeProvider time, long began, int frames, WrittenAnswers answered)
    {
        connection.CountReceived(frames);
        CountReceived(frames);
        CountAnswers(ref connection, time, began, answered);
    }

    /// <summary>Counts the answers to requests of one connection that were received together.</summary>
    public void CountAnswers(ref ConnectionCounters connection, TimeProvider time, long began, WrittenAnswers answered)
    {
        if (answered.Count == 0)
            return;
        long now = time.GetTimestamp();
        connection.CountLatency(now - began, answered.Count, now);
        Interlocked.Add(ref _sentBytes, answered.Bytes);
        if (answered.Updates < answered.Count)
            Reads.Add(now - began, answered.Count - answered.Updates);
        if (answered.Updates > 0)
            Updates.Add(now - began, answered.Updates);
    }

    /// <summary>Resets the counters.</summary>
    public void Reset()
    {
        Interlocked.Exchange(ref _received, 0);
        Interlocked.Exchange(ref _unasked, 0);
        Reads.Reset();
        Updates.Reset();
    }
}
