using System.Diagnostics;
using Coordination.Protocol;

namespace Coordination.Load.Raw;

/// <summary>Sends a fixed list of requests on a connection that belongs to no loop.</summary>
internal static class RawBatches
{
    private const int InFlight = 500;
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan BatchPatience = TimeSpan.FromMinutes(2);

    /// <summary>Sends the requests, many at a time, and waits for all answers. Events are skipped.</summary>
    /// <returns>The number of requests.</returns>
    /// <exception cref="IOException">A request was refused or not answered, or the connection ended.</exception>
    public static int AskAll(this RawConnection connection, IEnumerable<byte[]> requests)
    {
        int count = 0;
        foreach (byte[] request in requests)
        {
            count++;
            connection.Ask(request, now: 0);
            if (connection.InFlight > InFlight)
                Await(connection, InFlight / 2);
        }

        Await(connection, mostInFlight: 0);
        return count;
    }

    /// <summary>Waits for the next frame. It is valid until the next receive.</summary>
    /// <exception cref="IOException">The server ended the connection, or sends nothing.</exception>
    public static ReadOnlySpan<byte> AwaitFrame(this RawConnection connection)
    {
        ReadOnlySpan<byte> frame;
        while (!connection.TryTake(out frame))
        {
            if (!connection.Socket.WaitToReceive(Patience) || !connection.Receive())
                throw new IOException("The server sends nothing more.");
        }

        return frame;
    }

    private static void Await(RawConnection connection, int mostInFlight)
    {
        long began = Stopwatch.GetTimestamp();
        while (connection.InFlight > mostInFlight)
        {
            if (Stopwatch.GetElapsedTime(began) > BatchPatience)
                throw new IOException($"{connection.InFlight} requests are unanswered after {BatchPatience}.");
            connection.Flush();
            connection.Socket.WaitToReceive(TimeSpan.FromMilliseconds(10));
            if (!connection.Receive())
                throw new IOException("The server ended the connection.");
            while (connection.TryTake(out ReadOnlySpan<byte> frame))
                Check(connection, frame);
        }
    }

    private static void Check(RawConnection connection, ReadOnlySpan<byte> frame)
    {
        AnswerDecoder.ReadHeader(frame, out ReplyHeader header);
        if (header.Xid == SpecialXid.Notification)
            return;
        if (!connection.TryMatch(header, out _) || header.Code != ErrorCode.Ok)
            throw new IOException($"Request {header.Xid} was answered by {header.Code}.");
    }
}
