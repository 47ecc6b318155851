using System.Numerics;

namespace Coordination.Transports.Tcp.Client;

/// <summary>
/// Decides whether to repeat a handshake in ZooKeeper's plain form, if the server closes the connection without an
/// answer. The server may not accept the eight extra bytes by which servers of this library are recognised (RAFT.md
/// §6.4). But usually it serves no clients at all, because it has no quorum or is starting. To save it from twice the
/// load, the handshake is repeated only the first time, the second, the fourth and so on. If the server has answered
/// the longer form before, this begins much later. Such a server is probably one of ours that is starting. If it began
/// to serve between the two attempts, the connection would lose what only our servers offer.
/// </summary>
internal sealed class PlainRetries
{
    private const int LeastClosedOfKnown = 64;

    private int _closed;
    private volatile bool _bearsAll;

    /// <summary>Shakes hands; false if the server does not answer.</summary>
    /// <param name="shakeHands">
    /// One attempt, in the plain form or not; false if the server closes the connection.
    /// </param>
    public async Task<bool> RunAsync(Func<bool, Task<bool>> shakeHands)
    {
        bool isAnswered = await shakeHands(false).ConfigureAwait(false);
        if (isAnswered)
            _bearsAll = true;
        else if (IsDue(Interlocked.Increment(ref _closed)))
            isAnswered = await shakeHands(true).ConfigureAwait(false);
        if (isAnswered)
            Volatile.Write(ref _closed, 0);
        return isAnswered;
    }

    private bool IsDue(int closed) => BitOperations.IsPow2(closed) && (!_bearsAll || closed >= LeastClosedOfKnown);
}
