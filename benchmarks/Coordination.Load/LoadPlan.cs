namespace Coordination.Load;

/// <summary>The load that a generator makes.</summary>
internal sealed record LoadPlan
{
    private string _name = NewName();

    public LoadOperation Operation { get; init; }

    /// <summary>The number of connections, each with a session. In a watch load these are the watchers.</summary>
    public int Connections { get; init; } = 50;

    /// <summary>
    /// The number of requests in flight on each connection. In a watch load: the number of changes that some watchers
    /// have not got yet. For sessions: 1.
    /// </summary>
    public int Depth { get; init; } = 20;

    /// <summary>The length of a znode's data, in bytes.</summary>
    public int DataLength { get; init; } = 100;

    /// <summary>The number of znodes that are read and written, drawn uniformly.</summary>
    public int Znodes { get; init; } = 1_000;

    /// <summary>The percentage of gets in a mix; the others are sets.</summary>
    public int ReadPercent { get; init; } = 90;

    /// <summary>
    /// Operations per second of all connections together. Each is sent when it is due, whether or not earlier ones are
    /// answered. 0: as many as possible.
    /// </summary>
    public int Rate { get; init; }

    /// <summary>With a rate: the number of requests that are due at the same moment, on one connection.</summary>
    public int Burst { get; init; } = 1;

    public TimeSpan WarmUp { get; init; } = TimeSpan.FromSeconds(2);

    public TimeSpan Measured { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The znode for the whole load.</summary>
    public ZPath Root { get; } = ZPath.Parse("/load");

    /// <summary>One of the znodes that are read and written.</summary>
    public ZPath Znode(int index) => Root / $"z{index:D6}";

    /// <summary>
    /// The parent of the znodes that one connection creates. Every load has new parents, so that it finds no old
    /// znodes.
    /// </summary>
    public ZPath Parent(int connection) => Root / $"{_name}-{connection:D4}";

    /// <summary>The same plan with new parents.</summary>
    public LoadPlan Anew() => this with { _name = NewName() };

    private static string NewName() => Guid.NewGuid().ToString("N")[..8];
}
