using Coordination.Transports;

namespace Coordination.Ensemble.Connections;

/// <summary>
/// A sink that sends items to a peer, as fast as the peer takes them. If it has no room, items wait in the connection's
/// outbox, by reference. A peer does not count as slow just because it has asked for much.
/// </summary>
internal interface IPacedSink : IConnectionSink
{
    /// <summary>
    /// The most bytes that may wait for it. At this limit of answers, further requests wait. Beyond this limit of
    /// events, the connection is cut off.
    /// </summary>
    int MostWaitingBytes { get; }

    /// <summary>The most bytes of one list or multi-read.</summary>
    int MostAnswerBytes { get; }

    /// <summary>Whether it seems to have no room. Asked before each item, so it must be cheap.</summary>
    bool IsFull { get; }

    /// <summary>
    /// Takes the first item, which is an answer, and the answers that follow it while there is room. Returns their
    /// number.
    /// </summary>
    int OnAnswers(ReadOnlySpan<OutboundItem> items);

    /// <summary>
    /// Whether it really has no room. Then it will call <see cref="EnsembleConnection.Resume"/> when it has some.
    /// </summary>
    bool WillResume();

    /// <summary>Called when the connection is cut off: too many events wait, or the sink has thrown.</summary>
    /// <param name="bytes">The bytes that wait, up to <see cref="MostWaitingBytes"/>.</param>
    void OnCutOff(int bytes);
}
