namespace Coordination.Recipes.WaitingLine;

/// <summary>A place in a line: a sequential ephemeral znode of this client, and the session that owns it.</summary>
/// <param name="Path">The znode.</param>
/// <param name="Companion">A second znode, which stands beside it for other clients; null for none.</param>
/// <param name="Prefix">The beginning of the znode's name. No other contender has the same.</param>
/// <param name="Stat">The znode's stat as it was created.</param>
/// <param name="Session">The session that owns the znode. When the session is gone, so is the place.</param>
/// <param name="MayHaveTwin">
/// Whether a second znode may appear under the same prefix: a create was not answered, and its znode was not found
/// either.
/// </param>
internal sealed record Contender(
    ZPath Path, ZPath? Companion, ContenderPrefix Prefix, Stat Stat, ICoordinationSession Session, bool MayHaveTwin)
{
    public string Name { get; } = Path.Name.ToString();

    /// <summary>The contender's znodes. It has its place only while all of them exist.</summary>
    public IReadOnlyList<ZPath> Paths => Companion is { } companion ? [Path, companion] : [Path];

    /// <summary>The data that the znode was created with.</summary>
    public ReadOnlyMemory<byte> Data { get; init; }

    /// <summary>
    /// The event that ended its last wait, if it waited for one znode alone; null before that and in every other case.
    /// </summary>
    public WatchEvent? WokenBy { get; set; }

    /// <summary>How often another contender was quicker to get what this one was about to take.</summary>
    public int MissCount { get; set; }

    /// <summary>Whether it is the only holder and many wait behind it: see <see cref="LongLine"/>.</summary>
    public bool TellsNext { get; set; }

    /// <summary>
    /// For a semaphore: the last two ahead that it has seen waiting. They will find it behind them when they get a
    /// permit, and so write their znodes.
    /// </summary>
    public IReadOnlyList<string> SeenWaiting { get; set; } = [];
}
