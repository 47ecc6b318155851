using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using Coordination.Load.Raw;
using Coordination.Protocol;
using Coordination.Requests;

namespace Coordination.Load.Comparisons;

/// <summary>
/// Writes to several members every few milliseconds, whether or not they answer, and reconnects when a member ends the
/// connection.
/// </summary>
internal sealed class WriteProbe(IPEndPoint[] members, ZPath znode) : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan Watched = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    private readonly byte[] _greeting = RawConnection.Greeting();
    private readonly byte[] _write = RawConnection.Frame(new SetDataRequest(znode, new byte[100], -1));
    private readonly RawConnection?[] _connections = new RawConnection?[members.Length];

    /// <summary>The number of refused writes, and of connections that ended with a session.</summary>
    public int Errors { get; private set; }

    /// <summary>
    /// The longest time without an answer after a moment. This time contains the loss of the leader, as a leader that
    /// is told to end may answer for a while.
    /// </summary>
    public TimeSpan LongestGap(long since)
    {
        TimeSpan longest = TimeSpan.Zero;
        for (long answered = since; Stopwatch.GetElapsedTime(since, answered) < Watched;)
        {
            long next = WaitForAnswer(answered);
            longest = TimeSpan.FromTicks(Math.Max(longest.Ticks, Stopwatch.GetElapsedTime(answered, next).Ticks));
            answered = next;
        }

        return longest;
    }

    /// <summary>Waits until a write is answered that was sent after a moment. Returns the time of the answer.</summary>
    public long WaitForAnswer(long sentAfter)
    {
        long began = Stopwatch.GetTimestamp();
        long written = 0;
        while (Stopwatch.GetElapsedTime(began) < Longest)
        {
            bool isDue = Stopwatch.GetElapsedTime(written) >= Interval;
            written = isDue ? Stopwatch.GetTimestamp() : written;
            for (int i = 0; i < members.Length; i++)
            {
                if (IsAnswered(i, isDue, sentAfter))
                    return Stopwatch.GetTimestamp();
            }

            Thread.Sleep(1);
        }

        throw new InvalidOperationException($"No write was answered within {Longest}.");
    }

    public void Dispose()
    {
        foreach (RawConnection? connection in _connections)
            connection?.Dispose();
    }

    private bool IsAnswered(int member, bool isDue, long sentAfter)
    {
        try
        {
            RawConnection connection = _connections[member] ??=
                RawConnection.OpenSession(members[member], _greeting, patience: Patience);
            if (isDue)
                connection.Ask(_write, Stopwatch.GetTimestamp());
            connection.Flush();
            if (!connection.Receive())
                throw new IOException("The member ended the connection.");
            while (connection.TryTake(out ReadOnlySpan<byte> frame))
            {
                AnswerDecoder.ReadHeader(frame, out ReplyHeader header);
                if (!connection.TryMatch(header, out long sentAt) || header.Code != ErrorCode.Ok)
                    Errors++;
                else if (sentAt > sentAfter)
                    return true;
            }
        }
        catch (Exception ended) when (ended is SocketException or IOException)
        {
            Errors += _connections[member] is null ? 0 : 1;
            _connections[member]?.Dispose();
            _connections[member] = null;
        }

        return false;
    }
}
