namespace Coordination.Sessions;

/// <summary>
/// Decides which of its transports a client tries next. A round takes them in their order. But one whose server fell
/// silent comes last: a session has time for two attempts that get no answer, and no more.
/// </summary>
/// <param name="count">The number of transports.</param>
internal sealed class TransportOrder(int count)
{
    private int _tried; // In this round.
    private int _last = count - 1;

    /// <summary>The index of the transport that is in use, or to be tried.</summary>
    public int Current => _tried == count - 1 ? _last : _tried + (_tried < _last ? 0 : 1);

    /// <summary>Goes on to the next transport. Returns false if that begins a new round.</summary>
    public bool TryNext()
    {
        _tried = (_tried + 1) % count;
        return _tried > 0;
    }

    /// <summary>Begins a new round, in the same order.</summary>
    public void Restart() => _tried = 0;

    /// <summary>The client leaves the server that has served it. Begins a new round.</summary>
    public void Leave(bool isSilent) => (_last, _tried) = (isSilent ? Current : count - 1, 0);
}
