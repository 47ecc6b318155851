using Coordination.Tree.Snapshots;

namespace Coordination.Tree;

/// <summary>
/// Settings that decide the results of commands. All replicas of an ensemble have the same settings, which are part of
/// the replicated state and of snapshots.
/// </summary>
public sealed record TreeSettings
{
    private readonly int _keptAnswers = 100_000;
    private readonly long _keptAnswerBytes = 64 << 20;

    /// <summary>The default settings, which are those of ZooKeeper.</summary>
    public static TreeSettings Default { get; } = new();

    /// <summary>
    /// Whether writes above a hard limit of a quota are refused (<c>enforceQuota</c>). Default: false, as in ZooKeeper:
    /// they are only reported.
    /// </summary>
    public bool EnforceQuota { get; init; }

    /// <summary>
    /// The seed for the hashes of paths. Default: 0. Choose a random one for each ensemble, so that clients cannot
    /// compute the hashes of most names.
    /// </summary>
    public ulong PathSeed { get; init; }

    /// <summary>
    /// An offset for all sequence numbers. Only tests set it, to begin near the greatest number. Snapshots do not
    /// contain it.
    /// </summary>
    internal int SequenceOffset { get; set; }

    /// <summary>
    /// The number of answers that are kept for a session until the client acknowledges them, from 1 to 1,048,576.
    /// Default: 100,000. A write above it is refused with <see cref="ErrorCode.ThrottledOp"/>.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    /// <remarks>
    /// The default is the largest number of unanswered requests that a client of this library can be configured for.
    /// </remarks>
    public int KeptAnswers
    {
        get => _keptAnswers;
        init
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value, 1);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(value, SnapshotFormat.MostKeptAnswers);
            _keptAnswers = value;
        }
    }

    /// <summary>
    /// The memory for the answers that are kept for a session, in bytes, from 1 to 1 GiB. Default: 64 MiB. If it is
    /// used up, writes are refused with <see cref="ErrorCode.ThrottledOp"/>. The last answer can exceed it.
    /// </summary>
    /// <exception cref="ArgumentOutOfRangeException">The value is out of range.</exception>
    public long KeptAnswerBytes
    {
        get => _keptAnswerBytes;
        init
        {
            ArgumentOutOfRangeException.ThrowIfLessThan(value, 1);
            ArgumentOutOfRangeException.ThrowIfGreaterThan(value, SnapshotFormat.MostKeptAnswerBytes);
            _keptAnswerBytes = value;
        }
    }
}
