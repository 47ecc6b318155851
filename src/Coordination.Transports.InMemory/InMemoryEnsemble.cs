using System.Buffers.Binary;
using Coordination.Ensemble;
using Coordination.Tree;

namespace Coordination.Transports.InMemory;

/// <summary>
/// An ensemble inside this process. It needs no installation, and its data is gone with the process. It is for
/// applications of one process, for development and for tests. Clients of several hosts may share one.
/// </summary>
public sealed class InMemoryEnsemble : IAsyncDisposable
{
    private readonly CoordinationEnsemble _ensemble;

    private InMemoryEnsemble(InMemoryEnsembleOptions options)
    {
        Span<byte> pathSeed = stackalloc byte[sizeof(ulong)];
        options.DrawRandom(pathSeed);
        var settings = new TreeSettings
        {
            EnforceQuota = options.EnforceQuota,
            PathSeed = BinaryPrimitives.ReadUInt64LittleEndian(pathSeed),
        };
        Zxid begin = BeginAt(options.TimeProvider.GetUtcNow());
        var tree = new ZnodeTree(settings, begin);
        tree.SkipSessionIds();
        _ensemble = new CoordinationEnsemble(tree, new VolatileLog(options.TimeProvider, begin), options);
        Transport = new InMemoryTransport(_ensemble);
    }

    /// <summary>The transport to the ensemble, for any number of clients.</summary>
    public ITransport Transport { get; }

    /// <summary>The ensemble itself, for a server that puts it on a port.</summary>
    public CoordinationEnsemble Ensemble => _ensemble;

    /// <summary>Sessions that stand.</summary>
    public int SessionCount => _ensemble.SessionCount;

    /// <summary>Watches that are armed.</summary>
    public int WatchCount => _ensemble.WatchCount;

    /// <summary>Znodes in the tree, the reserved ones included.</summary>
    public int ZnodeCount => _ensemble.ZnodeCount;

    /// <summary>The newest change of the tree.</summary>
    public Zxid LastZxid => _ensemble.LastZxid;

    /// <summary>
    /// The tree's digest, which changes with the tree. Digests of different ensembles cannot be compared, because each
    /// ensemble draws a seed for its hashes.
    /// </summary>
    public UInt128 Digest => _ensemble.Digest;

    /// <summary>Starts an empty ensemble.</summary>
    /// <param name="options">The options. They must not be changed afterwards. Null for the defaults.</param>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">
    /// An option is out of its range.
    /// </exception>
    public static InMemoryEnsemble Start(InMemoryEnsembleOptions? options = null) =>
        new(options ?? new InMemoryEnsembleOptions());

    /// <summary>Closes every connection and stops the ensemble. Its data is gone.</summary>
    public ValueTask DisposeAsync() => _ensemble.DisposeAsync();

    /// <summary>
    /// The zxid at which an ensemble begins. It is above every zxid of an ensemble that has ended before: it grows by
    /// one for each half microsecond since 1970, and no ensemble orders two million commands a second all its life. So
    /// clients of a restarted server learn at once that their sessions are gone. Otherwise the server would refuse
    /// them, because it would be behind them (SURFACE.md §1.6). Fencing tokens go on growing. Until 2112 the value
    /// stays below 2^53, up to which JSON numbers are exact.
    /// </summary>
    private static Zxid BeginAt(DateTimeOffset now) =>
        new(Math.Max(0, (now - DateTimeOffset.UnixEpoch).Ticks / (TimeSpan.TicksPerMicrosecond / 2)));
}
