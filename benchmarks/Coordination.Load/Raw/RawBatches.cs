using Coordination.Protocol;

namespace Coordination.Load.Raw;

/// <summary>Sends a fixed list of requests on a connection that belongs to no loop.</summary>
internal static class RawBatches
{
    private const int InFlight = 500;

    /// <summary>Sends the requests, many at a time, and waits for all answers.</summary>
    /// <exception cref="IOException">A request was refused, or the server ended the connection.</exception>
    public static void AskAll(this RawConnection connection, IEnumerable<byte[]> requests)
    {
        foreach (byte[] request in requests)
        {
            connection.Ask(request, now: 0);
            if (connection.InFlight > InFlight)
                Await(connection, InFlight / 2);
        }

        Await(connection, mostInFlight: 0);
    }

    private static void Await(RawConnection connection, int mostInFlight)
    {
        while (connection.InFlight > mostInFlight)
        {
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
        if (!connection.TryMatch(header, out _) || header.Code != ErrorCode.Ok)
            throw new IOException($"Request {header.Xid} was answered by {header.Code}.");
    }
}
