namespace Coordination.Ensemble;

/// <summary>
/// The limits for clients of one ensemble. They keep one client from using up another's memory (DESIGN.md §8).
/// </summary>
/// <remarks>
/// If <see cref="FrameBytes"/> is not set, it grows with <see cref="DataBytes"/>.
/// </remarks>
public sealed class EnsembleLimits
{
    /// <summary>ZooKeeper's <c>jute.maxbuffer</c>: 1 MiB − 1.</summary>
    public const int DefaultBytes = 0xfffff;

    private const int DefaultPathBytes = 64 << 10;

    private int? _frameBytes;

    /// <summary><see cref="DataBytes"/>, if it was set.</summary>
    internal int? SetDataBytes { get; private set; }

    /// <summary>
    /// The most identities of one connection. A further one is refused with <see cref="ErrorCode.BadArguments"/>, and
    /// the connection stays open.
    /// </summary>
    internal const int Identities = 1_000;

    /// <summary>
    /// The most bytes of a write together with the identities of its caller, for a log that orders later. A record of
    /// the log on disk has less than 16 MiB.
    /// </summary>
    internal const int CommandBytes = 15 << 20;

    /// <summary>The most bytes of a write that an overloaded log prefers, such as the release of a lock.</summary>
    internal const int SmallWriteBytes = 16 << 10;

    /// <summary>The most bytes of the identities that take the places of <c>auth</c> in one multi.</summary>
    internal const int ExpandedBytes = 64 << 20;

    /// <summary>
    /// The most bytes of answers, and the most bytes of events, that may wait for a client inside this process. A
    /// server has a limit of its own for its clients.
    /// </summary>
    internal const int UndeliveredBytes = 256 << 20;

    /// <summary>
    /// The longest data of one znode, bytes, from 1 to 8 MiB. More is refused with
    /// <see cref="ErrorCode.BadArguments"/>.
    /// </summary>
    public int DataBytes
    {
        get => SetDataBytes ?? DefaultBytes;
        set => SetDataBytes = value;
    }

    /// <summary>
    /// The longest multi, and the longest ACL, on the wire, bytes, from 1,024 to 8 MiB. More is refused with
    /// <see cref="ErrorCode.BadArguments"/>.
    /// </summary>
    public int FrameBytes
    {
        get => _frameBytes ?? Math.Max(DefaultBytes, SetDataBytes ?? DefaultBytes);
        set => _frameBytes = value;
    }

    /// <summary>
    /// The longest path in UTF-8, bytes, from 64 to 1 MiB. More is refused with <see cref="ErrorCode.BadArguments"/>.
    /// </summary>
    public int PathBytes { get; set; } = DefaultPathBytes;

    /// <summary>
    /// The most names in one path, from 8 to 2,048, the default. More are refused with
    /// <see cref="ErrorCode.BadArguments"/>.
    /// </summary>
    public int PathDepth { get; set; } = 2_048;

    /// <summary>
    /// The most operations of one multi, from 1 to 1,000,000; 100,000 by default. More are refused with
    /// <see cref="ErrorCode.BadArguments"/>. With the defaults <see cref="FrameBytes"/> is reached first.
    /// </summary>
    public int MultiOperations { get; set; } = 100_000;

    /// <summary>
    /// The most watches of all clients, from 0; 1,000,000 by default. Beyond it, a read or request that arms a watch is
    /// refused with <see cref="ErrorCode.ThrottledOp"/>. The same happens if all watched paths together have 256
    /// million characters, or 256 for each watch of a higher limit. A tenth more is reserved for clients that
    /// reconnect, and for connections with few watches if another one has used up the rest.
    /// </summary>
    public int Watches { get; set; } = 1_000_000;

    /// <summary>The most characters of all watched paths: see <see cref="Watches"/>.</summary>
    internal long WatchedLength
    {
        get => field > 0 ? field : Math.Max(256L * Watches, 256_000_000);
        set;
    }

    /// <summary>The most sessions, from 1; 1,000,000 by default. A client that asks for one more is refused.</summary>
    public int Sessions { get; set; } = 1_000_000;

    /// <summary>The most connections, from 1; 10,000 by default. A further one is refused.</summary>
    public int Connections { get; set; } = 10_000;

    /// <summary>
    /// The most connections from one address, 0 for any number; 60 by default. A further one is refused. Connections
    /// from inside this process are not counted.
    /// </summary>
    public int ConnectionsPerAddress { get; set; } = 60;

    /// <summary>
    /// The most unanswered requests of one connection, from 1 to 100,000; 1,000 by default. Further requests wait, and
    /// none is lost.
    /// </summary>
    public int Outstanding { get; set; } = 1_000;

    /// <summary>
    /// The most requests of one connection that wait, from 1 to 10,000,000; 100,000 by default. Requests wait beyond
    /// <see cref="Outstanding"/>, or until the session stands. A connection that sends more is cut off. The default is
    /// the highest limit of unanswered requests that a client of this library can have. So only a client without any
    /// limit is cut off.
    /// </summary>
    public int Waiting { get; set; } = 100_000;

    /// <summary>
    /// The most answers and events that wait for one connection, from 1,000; 1,000,000 by default. A connection that is
    /// further behind is cut off. Its client may reconnect, and have its watches replayed.
    /// </summary>
    /// <remarks>
    /// Four times as many events may wait for all connections together, and at least 4,000,000. Beyond that, the limit
    /// of a connection is 1,000 events.
    /// </remarks>
    public int Undelivered { get; set; } = 1_000_000;

    /// <summary>The most events that wait for all connections together: see <see cref="Undelivered"/>.</summary>
    internal int WaitingEvents
    {
        get => field > 0 ? field : (int)Math.Clamp(4L * Undelivered, 4_000_000, int.MaxValue);
        set;
    }

    /// <summary>
    /// The most changes kept for the replay of persistent watches, from 0 to 100 million; 100,000 by default.
    /// </summary>
    public int LoggedChanges { get; set; } = Tree.Watches.ChangeLog.DefaultChanges;

    /// <summary>
    /// The most bytes kept for the replay of persistent watches, from 0 to 1 TiB; 16 MiB by default. More than 2 GiB
    /// count as 2 GiB.
    /// </summary>
    public long LoggedBytes { get; set; } = Tree.Watches.ChangeLog.DefaultBytes;
}
