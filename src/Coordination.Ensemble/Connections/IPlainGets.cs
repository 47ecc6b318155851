namespace Coordination.Ensemble.Connections;

/// <summary>
/// The gets without a watch that come next on a connection, as bytes. The ensemble calls it inside its exclusion: see
/// <see cref="ShortWays.AnswerGets{TGets}"/>.
/// </summary>
internal interface IPlainGets
{
    /// <summary>The longest path, in bytes.</summary>
    const int LongestPath = 128;

    /// <summary>The longest data, in bytes. To copy more would keep other clients waiting.</summary>
    const int LongestData = 4 * 1024;

    /// <summary>Looks at the next request. Returns false if it is no such get, or has to wait.</summary>
    /// <param name="path">Its path in UTF-8, which may be invalid.</param>
    bool TryPeek(out ReadOnlySpan<byte> path);

    /// <summary>Takes the get that was looked at last, and writes its answer.</summary>
    void Answer(Zxid zxid, ReadOnlyMemory<byte> data, in Stat stat);
}
