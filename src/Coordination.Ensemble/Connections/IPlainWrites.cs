namespace Coordination.Ensemble.Connections;

/// <summary>
/// The sets and creations that come next on a connection, as bytes. See
/// <see cref="ShortWays.ExecuteWrites{TWrites}"/>.
/// </summary>
internal interface IPlainWrites
{
    /// <summary>
    /// The most writes in one exclusion. Each takes much longer than a get, and a thread that waits for the exclusion
    /// soon goes to sleep.
    /// </summary>
    const int MostAtOnce = 16;

    /// <summary>Whether the next request is such a write. Called outside of the exclusion.</summary>
    bool IsNext();

    /// <summary>
    /// Takes the next write, executes it and writes its answer. Called inside the exclusion. Returns false if the next
    /// request is no such write or needs more than that; then nothing was done.
    /// </summary>
    bool TryExecute();

    /// <summary>
    /// Like <see cref="TryExecute"/>, above a log that orders later. It hands the write to
    /// <see cref="EnsembleConnectionRequests.Admit{T}"/>, and its answer comes through the sink.
    /// </summary>
    bool TrySend();

    /// <summary>Reads the next request without taking it, if it is a set and there is room for it.</summary>
    bool TryPeekSet(out PlainSet set);

    /// <summary>Takes that set. The caller hands it to the log, and its answer comes through the sink.</summary>
    void TakeSet();
}
